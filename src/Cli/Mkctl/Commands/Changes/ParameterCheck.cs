using System.IO.Enumeration;
using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>
/// Refuses new parameters that were most likely meant as something else: each would restart the resource and change
/// nothing. Other names that an agent does not list are taken, as agents take more than they say.
/// </summary>
internal static class ParameterCheck
{
    /// <summary>Pacemaker's meta attributes whose fields have other names here, without hyphens.</summary>
    private static readonly Dictionary<string, string> Renamed = new(StringComparer.OrdinalIgnoreCase)
    {
        ["ismanaged"] = "managed",
        ["resourcestickiness"] = "stickiness",
        ["clonemax"] = "clone.max",
        ["clonenodemax"] = "clone.nodeMax",
        ["clonemin"] = "clone.min",
        ["globallyunique"] = "clone.globallyUnique",
        ["promotedmax"] = "clone.promotable.max",
        ["mastermax"] = "clone.promotable.max",
        ["promotednodemax"] = "clone.promotable.nodeMax",
        ["masternodemax"] = "clone.promotable.nodeMax",
    };

    /// <summary>Checks assignments to an object.</summary>
    /// <param name="session">The command's session.</param>
    /// <param name="item">A resource or fence device; any other object has nothing to check.</param>
    /// <param name="assignments">Those whose keys were no parameters of it before.</param>
    /// <param name="cancellation">Ends it early.</param>
    /// <exception cref="CommandFailure">One was meant otherwise; the failure says how.</exception>
    public static async Task RunAsync(
        CommandSession session, V1.Object item, IEnumerable<(string Key, string? Value)> assignments,
        CancellationToken cancellation)
    {
        // "on.NODE.NAME" is a parameter for one node.
        var added = assignments.Where(one => !FieldChanges.IsPath(one.Key)
            && !one.Key.StartsWith("on.", StringComparison.Ordinal)).ToList();
        if (added.Count == 0 || FieldChanges.ParametersOf(item) is not { } parameters)
        {
            return;
        }

        var agent = item.Resource?.Agent ?? $"fence:{item.FenceDevice.Agent}";
        var listed = (await Agents.TryDescribeAsync(
            session, agent, cancellation))?.Parameters.Select(parameter => parameter.Name).ToList();
        foreach (var (key, value) in added.Where(
            one => listed?.Exists(name => FileSystemName.MatchesSimpleExpression(name, one.Key, false)) != true))
        {
            // Where the agent could not be asked, only a name that no shell variable can have is surely not its own.
            if ((listed is not null || key.Contains('-', StringComparison.Ordinal))
                && CommandFor(item, key, value) is { } command)
            {
                throw new CommandFailure(
                    ExitCodes.Usage,
                    $"{key} is a setting of the cluster, not a parameter of {agent}; nothing was changed.",
                    $"Did you mean: {command}");
            }

            // A removal of what is not there is repeated by scripts, and harmless; unless what was meant is there.
            var candidates = (listed ?? []).Where(name => value is not null || parameters.ContainsKey(name));
            if (NearestName.Find(key, candidates) is { } near)
            {
                throw new CommandFailure(
                    ExitCodes.Usage, $"{agent} has no parameter '{key}'; nothing was changed. Did you mean '{near}'?",
                    $"'mkctl agent show {agent}' lists its parameters. If it does take '{key}', add --force.");
            }
        }
    }

    /// <summary>Returns the command that sets the field that a key stands for; null where it stands for none.</summary>
    private static string? CommandFor(V1.Object item, string key, string? value)
    {
        var bare = key.Replace("-", string.Empty, StringComparison.Ordinal)
            .Replace("_", string.Empty, StringComparison.Ordinal);
        var field = item.Resource is null
            ? null
            : Renamed.GetValueOrDefault(bare) ?? item.Kind().Spec.Fields.InDeclarationOrder()
                .Select(one => one.JsonName)
                .FirstOrDefault(name => name.Equals(bare, StringComparison.OrdinalIgnoreCase));
        return (field, value?.ToLowerInvariant()) switch
        {
            (null, _) => null,
            ("targetRole", "stopped") => $"mkctl disable {item.Name()}",
            ("targetRole", "started" or null) => $"mkctl enable {item.Name()}",
            ("managed", "false") => $"mkctl unmanage {item.Name()}",
            ("managed", "true" or null) => $"mkctl manage {item.Name()}",
            _ => $"mkctl set {item.Name()} spec.{field}={value}",
        };
    }
}
