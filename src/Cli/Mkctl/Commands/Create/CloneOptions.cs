using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.V1;

namespace Microkernel.Cli.Commands.Create;

/// <summary>The options that describe a clone.</summary>
internal sealed class CloneOptions
{
    private readonly Option<uint?> _max = OptionValues.Count(
        "--max", "Instances in the cluster. Default: one on each node.");

    private readonly Option<bool> _promotable = new("--promotable")
    {
        Description = "One instance is promoted, such as the primary of a replicated disk or database.",
    };

    private readonly Option<uint?> _promotedMax = OptionValues.Count(
        "--promoted-max", "Promote this many instances, as Galera needs. Implies --promotable.");

    private readonly Option<bool> _notify = new("--notify")
    {
        Description = "Notify each instance of actions on the others, as most database agents need.",
    };

    private readonly Option<bool> _ordered = new("--ordered")
    {
        Description = "Start and stop the instances one after the other.",
    };

    /// <summary>Adds them to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_max);
        command.Add(_promotable);
        command.Add(_promotedMax);
        command.Add(_notify);
        command.Add(_ordered);
    }

    /// <summary>Returns the clone; null if none of the options is given.</summary>
    public CloneSpec? Read(CommandSession session)
    {
        var clone = new CloneSpec { Notify = session.Value(_notify), Ordered = session.Value(_ordered) };
        if (session.Value(_max) is { } max)
        {
            clone.Max = max;
        }

        if (session.Value(_promotedMax) is { } promoted)
        {
            clone.Promotable = new PromotableSpec { Max = promoted };
        }
        else if (session.Value(_promotable))
        {
            clone.Promotable = new PromotableSpec();
        }

        return clone.Equals(new CloneSpec()) ? null : clone;
    }
}
