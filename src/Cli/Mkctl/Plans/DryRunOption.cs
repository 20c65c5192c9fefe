using System.CommandLine;

namespace Microkernel.Cli.Plans;

/// <summary>The option with which a request shows its plan instead of being made.</summary>
internal sealed class DryRunOption : Option<bool>
{
    public DryRunOption()
        : base("--dry-run") => Description = "Show what the cluster would do; nothing is changed.";
}
