using Microkernel.Cli.CommandLine;
using Microkernel.Cli.Failures;
using Microkernel.Model;
using Microkernel.V1;
using SpecCase = Microkernel.V1.Object.SpecOneofCase;

namespace Microkernel.Cli.Commands.Changes;

/// <summary>Finds declared objects by what people call them: <c>web</c>, or <c>node/vapp1</c>.</summary>
internal static class DeclaredObjects
{
    /// <summary>Name of the one object of kind Cluster, which need not be declared.</summary>
    private const string ClusterName = "cluster";

    /// <summary>What stands in a help text for such a name.</summary>
    public const string Description =
        "Name of the object. If it is ambiguous, write KIND/NAME, such as node/vapp1.";

    /// <summary>Returns all objects of a kind; of every kind for null.</summary>
    public static async Task<IReadOnlyList<V1.Object>> ListAsync(
        CommandSession session, string? kind, CancellationToken cancellation) => (await session.ReadAsync(
            "Reading",
            (invoker, options) => new ObjectService.ObjectServiceClient(invoker)
                .ListAsync(new ListRequest { Kind = kind ?? string.Empty }, options),
            cancellation)).Objects;

    /// <summary>Returns the resource or group of each name.</summary>
    /// <exception cref="CommandFailure">There is none of a name.</exception>
    public static async Task<IReadOnlyList<V1.Object>> ResourcesAsync(
        CommandSession session, IEnumerable<string> names, CancellationToken cancellation)
    {
        var all = await ListAsync(session, null, cancellation);
        return [.. names.Distinct().Select(name => Resource(all, name))];
    }

    /// <summary>Returns the resource or group of a name, out of all objects.</summary>
    /// <exception cref="CommandFailure">There is none.</exception>
    public static V1.Object Resource(IReadOnlyList<V1.Object> all, string name)
    {
        var candidates = all.Where(o => o.SpecCase is SpecCase.Resource or SpecCase.Group).ToList();
        return candidates.FirstOrDefault(o => o.Name() == name)
            ?? throw NotFound(name, "resource or group", candidates);
    }

    /// <summary>Returns the object of each name.</summary>
    /// <exception cref="CommandFailure">There is none of a name, or several.</exception>
    public static async Task<IReadOnlyList<V1.Object>> FindAsync(
        CommandSession session, IEnumerable<string> names, CancellationToken cancellation)
    {
        var all = await ListAsync(session, null, cancellation);
        return [.. names.Distinct().Select(name => Find(all, name))];
    }

    /// <summary>Returns the object of one name. Most are resources, which are found without a list of all.</summary>
    /// <exception cref="CommandFailure">There is none, or several.</exception>
    public static async Task<V1.Object> FindAsync(CommandSession session, string name, CancellationToken cancellation)
    {
        var request = new GetRequest { Kind = nameof(SpecCase.Resource), Name = name };
        try
        {
            return (await session.ReadAsync(
                "Reading",
                (invoker, options) => new ObjectService.ObjectServiceClient(invoker).GetAsync(request, options),
                cancellation)).Object;
        }
        catch (CommandFailure e) when (e.ExitCode == ExitCodes.NotFound)
        {
            return Find(await ListAsync(session, null, cancellation), name);
        }
    }

    private static V1.Object Find(IReadOnlyList<V1.Object> all, string name)
    {
        var parts = name.Split('/', 2);
        var kind = parts.Length == 2 ? KindArgument.Parse(parts[0]) : null;
        var candidates = kind is null ? all : [.. all.Where(o => o.SpecCase == kind.Case)];
        var found = candidates.Where(o => o.Name() == parts[^1]).ToList();
        // A resource and a group never share a name, and are what is changed each day.
        if (kind is null && found.Find(o => o.SpecCase is SpecCase.Resource or SpecCase.Group) is { } resource)
        {
            return resource;
        }

        return found switch
        {
            [var only] => only,
            [] when parts[^1] == ClusterName && (kind is null || kind.Case == SpecCase.Cluster) =>
                new V1.Object { Metadata = new ObjectMeta { Name = ClusterName }, Cluster = new ClusterSpec() },
            [] => throw NotFound(parts[^1], kind?.Name ?? "object", candidates),
            _ => throw new CommandFailure(
                ExitCodes.Usage, $"Several objects are named '{name}'.",
                $"Write one of {string.Join(", ", found.Select(o => $"{o.KindName().ToLowerInvariant()}/{o.Name()}"))}."),
        };
    }

    private static CommandFailure NotFound(string name, string what, IEnumerable<V1.Object> candidates)
    {
        var near = NearestName.Find(name, candidates.Select(o => o.Name()));
        var hint = near is null ? string.Empty : $" Did you mean '{near}'?";
        return new CommandFailure(ExitCodes.NotFound, $"There is no {what} named '{name}'.{hint}");
    }
}
