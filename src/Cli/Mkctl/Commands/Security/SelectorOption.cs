using System.CommandLine;

namespace Microkernel.Cli.Commands.Security;

/// <summary>The option that says which resources the holder of a token or certificate may restart.</summary>
internal static class SelectorOption
{
    /// <summary>Creates the option.</summary>
    public static Option<string?> Create() => new("--selector", "-l")
    {
        Description =
            "For a resource-operator or resource-restarter: the labels of its resources and groups.",
        HelpName = "LABELS",
    };

    /// <summary>Returns a role as tables show it, with its labels.</summary>
    public static string Show(string role, string selector) => selector.Length > 0 ? $"{role} ({selector})" : role;
}
