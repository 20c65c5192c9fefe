using Microkernel.Cli.Failures;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>
/// Gives single fields of objects new values. For a resource or fence device a plain key is a parameter of its agent; a
/// field of the manifest is named by its path, as <c>spec.stickiness</c>.
/// </summary>
internal static class FieldChanges
{
    private const string Spec = "spec.", Metadata = "metadata.", Parameters = "spec.parameters.";

    /// <summary>Sets a field, or removes its value for null.</summary>
    /// <exception cref="CommandFailure">There is no such field, or it does not take the value.</exception>
    public static void Set(V1.Object item, string key, string? value)
    {
        var path = PathOf(item, key);
        try
        {
            if (value is null)
            {
                FieldEditor.Clear(item, path);
            }
            else
            {
                FieldEditor.Set(item, path, value);
            }
        }
        catch (ManifestException e)
        {
            var problem = e.Problems[0];
            throw new CommandFailure(
                ExitCodes.Usage, $"{problem with { File = item.Title(), Line = 0 }}",
                $"mkctl explain {item.KindName().ToLowerInvariant()}");
        }
    }

    /// <summary>Returns the parameters of an object's agent; null for a kind that has no agent.</summary>
    public static IDictionary<string, string>? ParametersOf(V1.Object item) =>
        item.Resource?.Parameters ?? item.FenceDevice?.Parameters;

    /// <summary>Tells whether a key names a field by its whole path.</summary>
    public static bool IsPath(string key) =>
        key.StartsWith(Spec, StringComparison.Ordinal) || key.StartsWith(Metadata, StringComparison.Ordinal);

    private static string PathOf(V1.Object item, string key)
    {
        if (IsPath(key))
        {
            return key;
        }

        var parameters = ParametersOf(item);
        if (parameters is null)
        {
            return Spec + key;
        }

        // "priority" may be meant as either: nobody shall wonder later why it has no effect.
        var isField = item.Kind().Spec.Fields.InDeclarationOrder().Any(f => f.JsonName == key.Split('.')[0]);
        return !isField || parameters.ContainsKey(key)
            ? Parameters + key
            : throw new CommandFailure(
                ExitCodes.Usage, $"{key}: is it a field of the {item.KindName()}, or a parameter of its agent?",
                $"Write {Spec}{key}= for the field, {Parameters}{key}= for the parameter.");
    }
}
