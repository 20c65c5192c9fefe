using System.CommandLine;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Commands.Changes;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Tables;

/// <summary>The options that pick some of many objects: by label, by state, by node.</summary>
internal sealed class ObjectSelection
{
    private readonly Option<string[]> _labels = new("--selector", "-l")
    {
        Description = "Only objects with these labels: KEY=VALUE, KEY!=VALUE or KEY, with commas between.",
        HelpName = "LABELS",
    };

    private readonly Option<string?> _state = new("--state")
    {
        Description =
            "Only resources, groups and nodes in this state, as 'mkctl status' names it: started, disabled, online.",
        HelpName = "STATE",
    };

    private readonly Option<bool> _failed = new("--failed")
    {
        Description = "Only resources and groups with failures, and nodes that are not online.",
    };

    private readonly Option<string?> _on = new("--on")
    {
        Description = "Only resources and groups that run on this node.",
        HelpName = "NODE",
    };

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Add(_labels);
        command.Add(_state);
        command.Add(_failed);
        command.Add(_on);
    }

    /// <summary>Returns whether the user picks some.</summary>
    public bool IsGiven(CommandSession session) => session.Value(_labels) is { Length: > 0 }
        || session.Value(_state) is not null || session.Value(_failed) || session.Value(_on) is not null;

    /// <summary>Returns the objects that were picked; all where the user picks none.</summary>
    /// <exception cref="CommandFailure">A label is malformed.</exception>
    public async Task<List<V1.Object>> SelectAsync(
        CommandSession session, IEnumerable<V1.Object> objects, CancellationToken cancellation)
    {
        var labels = (session.Value(_labels) ?? [])
            .Select(text => LabelSelector.Parse(text)
                ?? throw CommandFailure.Usage("--selector", text, LabelSelector.Expected))
            .ToList();
        var selected = objects.Where(o => labels.TrueForAll(label => label.Matches(o))).ToList();
        var (state, failed, on) = (session.Value(_state), session.Value(_failed), session.Value(_on));
        if (state is null && !failed && on is null)
        {
            return selected;
        }

        var status = await session.ReadStatusAsync("Asking for the status", cancellation);
        return [.. selected.Where(o => o.SpecCase switch
        {
            SpecCase.Resource or SpecCase.Group => status.Of([o.Name()]).Any(r =>
                (state is null || WordOf(r).Equals(state, StringComparison.OrdinalIgnoreCase))
                && (!failed || r.Failures.Count > 0 || r.State is RunState.Failed or RunState.Unclean)
                && (on is null || r.Nodes.Contains(on))),
            SpecCase.Node => on is null && status.Nodes.Any(n => n.Name == o.Name()
                && (state is null || n.State.ToString().Equals(state, StringComparison.OrdinalIgnoreCase))
                && (!failed || !n.IsOnline())),
            _ => false,
        })];
    }

    private static string WordOf(ResourceStatus resource) =>
        resource is { Disabled: true, State: RunState.Stopped } ? "disabled" : resource.State.ToString();
}
