using Microkernel.V1;

namespace Microkernel.Cli.Doctor;

/// <summary>The result of one check of a host.</summary>
/// <param name="Check">What was looked at, as "ports".</param>
/// <param name="Severity">How bad it is; info for what is well.</param>
/// <param name="Message">What was found.</param>
/// <param name="Remedy">What to do; empty when nothing is.</param>
internal sealed record Finding(string Check, Severity Severity, string Message, string Remedy = "")
{
    /// <summary>All is well.</summary>
    public static Finding Good(string check, string message) => new(check, Severity.Info, message);

    /// <summary>It works, and something will be missed one day.</summary>
    public static Finding Warning(string check, string message, string remedy) =>
        new(check, Severity.Warning, message, remedy);

    /// <summary>A node here would not work, or not be safe.</summary>
    public static Finding Critical(string check, string message, string remedy) =>
        new(check, Severity.Critical, message, remedy);
}
