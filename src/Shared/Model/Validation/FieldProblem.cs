using System.Text;

namespace Microkernel.Model.Validation;

/// <summary>A field of an object that cannot be accepted.</summary>
/// <param name="Kind">Kind of the object; empty when it has none.</param>
/// <param name="Name">Name of the object.</param>
/// <param name="Path">Path of the field, as <c>spec.operations[1].timeout</c>.</param>
/// <param name="Value">What was found there; null where it is a secret or there is none.</param>
/// <param name="Message">What is wrong.</param>
/// <param name="Expected">What was expected instead; null where the message says it.</param>
public sealed record FieldProblem(
    string Kind, string Name, string Path, string? Value, string Message, string? Expected = null)
{
    /// <summary>The object and the path, such as <c>Resource/web: spec.agent</c>.</summary>
    public string Field => $"{Kind}/{Name}: {Path}";

    /// <summary>Writes it in one line, as <c>Resource/web: spec.agent: ...</c>.</summary>
    public override string ToString() => $"{Field}: {Describe()}";

    /// <summary>Returns it as a warning, for a field that is accepted nevertheless.</summary>
    public V1.FieldWarning AsWarning() =>
        new() { About = new() { Kind = Kind, Name = Name }, Path = Path, Message = Describe() };

    private string Describe()
    {
        var text = new StringBuilder(Message);
        if (Value is not null)
        {
            text.Append(", found \"").Append(Value).Append('"');
        }

        if (Expected is not null)
        {
            text.Append("; expected ").Append(Expected);
        }

        return text.ToString();
    }
}
