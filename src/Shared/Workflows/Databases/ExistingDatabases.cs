using Grpc.Core;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>Keeps a new, empty database from taking the place of one that its hosts already have.</summary>
internal static class ExistingDatabases
{
    /// <summary>Choosing a port that no existing database has shows that a second one is wanted.</summary>
    public static async Task RequireNoneAsync(
        PatroniSettings settings, bool isPortChosen, IReadOnlyList<V1.Object> all, IClusterReader cluster,
        CancellationToken cancellation)
    {
        if (settings.Origin is not null)
        {
            return;
        }

        var question = new HostQuestion
        {
            Kind = HostQuestion.Types.Kind.PostgresData,
            Name = "PostgreSQL",
            Arguments = { all.Select(one => one.Resource?.Parameters.GetValueOrDefault("pgdata")).OfType<string>() },
        };
        var found = new List<(string Node, string Path, int Port)>();
        foreach (var (node, _) in settings.Hosts)
        {
            var fact = await AskAsync(node, question, cluster, cancellation);
            found.AddRange(fact.Amounts.Select(data => (node, data.Key, (int)data.Value)));
        }

        if (found.Exists(data => data.Path == PatroniSettings.DataDirectoryOf(settings.Name)))
        {
            // A deleted database of this name comes back with its data.
            return;
        }

        var declared = all.Where(one => one.Resource?.Agent == Databases.GatewayAgent)
            .Select(one => PatroniSettings.DataDirectoryOf(one.Name())).ToList();
        found.RemoveAll(data => declared.Contains(data.Path) || (isPortChosen && data.Port != settings.Port));
        if (found.Count > 0)
        {
            throw Mistakes.Refused(
                "port",
                $"{found[0].Node} already has a PostgreSQL database, and {settings.Name} would start without its data",
                $"To take it over, add --adopt {found[0].Node}. "
                + "To create an empty database beside it, give a --port that no existing database is configured for.",
                [.. found.Select(data => $"{data.Node}: {data.Path}, port {data.Port}")]);
        }
    }

    public static async Task<HostFact> AskAsync(
        string node, HostQuestion question, IClusterReader cluster, CancellationToken cancellation)
    {
        try
        {
            return (await cluster.ExamineAsync(new() { Node = node, Questions = { question } }, cancellation)).Facts[0];
        }
        catch (RpcException e) when (!cancellation.IsCancellationRequested)
        {
            throw Mistakes.Refused(
                "hosts", $"{node} could not be checked for an existing database",
                $"Make sure that {node} is online and runs microkernel-drill.", e.Status.Detail);
        }
    }
}
