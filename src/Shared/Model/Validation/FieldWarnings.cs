using Microkernel.V1;

namespace Microkernel.Model.Validation;

/// <summary>Makes warnings, and the sentences that people read.</summary>
public static class FieldWarnings
{
    /// <summary>Returns a warning about an object.</summary>
    public static FieldWarning Warning(this V1.Object about, string message) =>
        new() { About = about.Reference(), Message = message };

    /// <summary>Returns a warning that is not about a single object.</summary>
    public static FieldWarning General(string message) => new() { Message = message };

    /// <summary>Returns it in one line, as <c>Resource/web: spec.agent: ...</c>.</summary>
    public static string Sentence(this FieldWarning warning) => warning switch
    {
        { About: null } => warning.Message,
        { Path: "" } => $"{warning.About.Kind}/{warning.About.Name}: {warning.Message}",
        _ => $"{warning.About.Kind}/{warning.About.Name}: {warning.Path}: {warning.Message}",
    };
}
