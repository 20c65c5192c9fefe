using Grpc.Core;
using Microkernel.V1;

namespace Microkernel.Workflows;

/// <summary>A container image that each online host has.</summary>
/// <param name="Engine">"podman" or "docker".</param>
/// <param name="Volumes">The paths at which it keeps data.</param>
internal sealed record HostedImage(string Engine, IReadOnlyList<string> Volumes)
{
    private static readonly string[] Engines = ["podman", "docker"];

    /// <exception cref="MistakeException">A host lacks it, so that a failover would depend on a registry.</exception>
    public static async Task<HostedImage> FindAsync(
        ContainerRecipe recipe, GetStatusResponse status, IClusterReader cluster, CancellationToken ct)
    {
        if (recipe.Image is "" or ['-', ..] || recipe.Image.Any(sign => sign <= ' '))
        {
            throw Mistakes.Invalid("image", recipe.Image, "an image, such as registry.example.org/shop:1.4");
        }

        string[] engines = recipe.Engine.Length == 0 ? Engines
            : Engines.Contains(recipe.Engine) ? [recipe.Engine]
            : throw Mistakes.Invalid("engine", recipe.Engine, "podman or docker");
        var found = new List<(string Node, string Engine, HostFact Image)>();
        foreach (var node in status.Nodes.Where(node => node is { State: NodeState.Online, Witness: false }))
        {
            var facts = await AskAsync(node.Name, recipe.Image, engines, cluster, ct);
            found.AddRange(engines.Zip(facts, (engine, fact) => (node.Name, engine, fact)));
        }

        var best = found.GroupBy(one => one.Engine).MaxBy(hosts => hosts.Count(one => Has(one.Image)))
            ?? throw Mistakes.Refused("", "No host is online", "See 'mkctl status'.");
        return best.Where(one => !Has(one.Image)).Select(one => one.Node).ToList() is [_, ..] lacking
            ? throw Mistakes.Refused(
                "image", $"{recipe.Image} is missing on {string.Join(" and ", lacking)}",
                "Pull it there first, so that a failover does not depend on a registry.")
            : new(best.Key, best.First().Image.Provides);
    }

    /// <summary>The engine would make an anonymous volume, which a restart or a failover leaves behind.</summary>
    public void RequireMounted(IEnumerable<string> options)
    {
        var mounted = options.SelectMany(option => option.Split('=', ':', ',')).Select(path => path.TrimEnd('/'));
        if (Volumes.Select(path => path.TrimEnd('/')).Except(mounted).FirstOrDefault() is { } lost)
        {
            throw Mistakes.Refused(
                "data", $"The image keeps data in {lost}, which would be lost at each restart",
                $"Add --volume and --data {lost}, or --run-option=--tmpfs={lost} if that data does not matter.");
        }
    }

    private static bool Has(HostFact image) => image is { Type: not "", Defect: "" };

    private static async Task<IEnumerable<HostFact>> AskAsync(
        string node, string image, string[] engines, IClusterReader cluster, CancellationToken ct)
    {
        var questions = engines.Select(
            engine => new HostQuestion { Kind = HostQuestion.Types.Kind.Image, Name = image, Arguments = { engine } });
        try
        {
            return (await cluster.ExamineAsync(new() { Node = node, Questions = { questions } }, ct)).Facts;
        }
        catch (RpcException e) when (!ct.IsCancellationRequested)
        {
            throw Mistakes.Refused(
                "image", $"{node} could not be asked for the image",
                $"Make sure that {node} runs this version of microkernel-drill.", e.Status.Detail);
        }
    }
}
