using System.Text.RegularExpressions;
using Microkernel.Api.Objects;
using Microkernel.Driver.V1;
using Microkernel.Manifests;
using Microkernel.Model;
using Simulation.Cluster.Hosts;
using Simulation.Cluster.Scenarios;
using Kind = Microkernel.V1.Object.SpecOneofCase;
using Object = Microkernel.V1.Object;

namespace Simulation.Cluster.Fields;

/// <summary>
/// A cluster with a ring, a fence device and no resources, on a <see cref="Fields.Bench"/>: what is done to it, and
/// what is seen.
/// </summary>
internal sealed class Stage
{
    private const int QuietMs = 2000;
    private long _sinceMs;

    public Stage(Script script)
    {
        Script = script;
        Script.Expect(!script.World.Hosts.Any(host => host.IsWitness), "a seed without a witness");
        script.World.Bench = Bench = new Bench(script.World);
        PlannedWork.Delete(script, [.. ClusterManifest.Of(script.World).Where(found => found.SpecCase
            is Kind.Resource or Kind.Group or Kind.Order or Kind.Colocation).Select(found => found.Name())]);
        Apply(string.Join("; ", script.World.Hosts
            .Select(host => $"FencingLevel {host.Name} = node: {host.Name}, level: 1, devices: [{{ device: power }}]")
            .Append("Cluster cluster =")));
        script.Within(
            60, () => Script.Status(script.Leader).Nodes.All(node => node.State == Microkernel.V1.NodeState.Online));
        Rest();
        Bench.Calls.Clear();
    }

    public Script Script { get; }

    public Bench Bench { get; }

    /// <summary>What is active where, as <c>a@n1 b@n2*</c>; a star marks what is promoted.</summary>
    public string Places =>
        Or(string.Join(' ', Bench.Active.Select(one => $"{one.Resource}@{one.Node}{(one.IsPromoted ? "*" : "")}")));

    /// <summary>Calls of agents since the last <see cref="Mark"/>.</summary>
    public IEnumerable<BenchCall<ExecuteRequest>> Calls => Bench.Calls.Where(call => call.BeganMs >= _sinceMs);

    /// <summary>Calls of fence devices to take power, since the last <see cref="Mark"/>.</summary>
    public IEnumerable<BenchCall<FenceRequest>> Shots =>
        Bench.Shots.Where(call => call.BeganMs >= _sinceMs && call.Request.Action == FenceAction.Off);

    /// <summary>
    /// What agents changed since then, as <c>stop a@n1, start a@n2 + start b@n2</c>; a plus joins what overlapped.
    /// </summary>
    public string Actions => InOrder(
        Calls.Where(call => call.Request.Action is not (ResourceAction.Monitor or ResourceAction.Notify)),
        call => $"{call.Request.Action.ToString().ToLowerInvariant()} {call.Request.Resource}@{call.Node}");

    /// <summary>The resources whose starts began after that of one had ended.</summary>
    public string StartedAfter(string resource)
    {
        var starts = Calls.Where(call => call.Request.Action == ResourceAction.Start).ToList();
        var endMs = starts.Single(call => call.Request.Resource == resource).EndedMs;
        return string.Join(' ', starts.Where(call => call.BeganMs >= endMs).Select(call => call.Request.Resource));
    }

    /// <summary>As <see cref="Actions"/>, of fence devices, as <c>power n1</c>.</summary>
    public string Fencings => InOrder(Shots, call => $"{call.Request.Device} {call.Node}");

    /// <summary>The hosts without power.</summary>
    public string Off =>
        Or(string.Join(' ', Script.World.Hosts.Where(host => !host.HasPower).Select(host => host.Name)));

    /// <summary>What the heartbeat driver of n1 was last told.</summary>
    public ConfigureRequest Heartbeats => this["n1"].Drivers.Single().Rings.Configuration!;

    public SimulatedHost this[string node] => Script.World.Hosts.Single(host => host.Name == node);

    /// <summary>Reads <c>KIND NAME = FIELDS OF ITS SPEC; ...</c>. A Resource that names no agent gets one.</summary>
    public static IReadOnlyList<Object> Read(string objects) => [.. ManifestReader.Read(string.Concat(
        from line in objects.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        let parts = Regex.Match(line, @"^(\w+) ([^=]+)=?(.*)$", RegexOptions.Singleline).Groups
        let agent = parts[1].Value == "Resource" && !line.Contains("agent:", StringComparison.Ordinal)
            ? "agent: 'model:plain', "
            : ""
        select $"---\nkind: {parts[1]}\nmetadata: {{ name: {parts[2]} }}\nspec: {{ {agent}{parts[3].Value.ReplaceLineEndings(" ")} }}\n"))
        .Select(manifest => manifest.Object)];

    /// <exception cref="Grpc.Core.RpcException">It is refused.</exception>
    public Stage Apply(string objects, bool force = false)
    {
        Script.Ask(Script.Leader, core => core.Get<ObjectWriter>()
            .ApplyAsync(new() { Objects = { Read(objects) }, Force = force }, null, core.Process.Ended), objects);
        return this;
    }

    public Stage Delete(string name) => Do(() => PlannedWork.Delete(Script, name));

    public Stage CleanUp(string resource) =>
        Do(() => Script.Insist($"cleans up {resource}", core => core.Operations.Cleanup(
            new() { Resource = resource }, Script.Call))).Rest();

    /// <summary>Waits until nothing has been ordered for a while.</summary>
    public Stage Rest()
    {
        var (world, began) = (Script.World, Script.World.NowMs);
        Script.Within(200, () => world.NowMs - Math.Max(
            began, Math.Max(LastMs(Bench.Calls.Where(call => !AgentPrograms.Recurs(call.Request))),
                LastMs(Bench.Shots.Where(call => !IsCheck(call.Request))))) > QuietMs);
        return this;

        static bool IsCheck(FenceRequest request) =>
            request is { Action: FenceAction.Monitor or FenceAction.Status, EndsWithCall: true };

        long LastMs<T>(IEnumerable<BenchCall<T>> calls) =>
            calls.Select(call => call.EndedMs ?? (call.BeganMs + 60_000 > world.NowMs ? world.NowMs : 0))
                .DefaultIfEmpty().Max();
    }

    /// <summary>Forgets what has happened so far.</summary>
    public Stage Mark() => Do(() => _sinceMs = Script.World.NowMs);

    /// <summary>Applies objects, waits, and leaves only what that led to in <see cref="Actions"/>.</summary>
    public Stage Then(string objects, bool force = false) => Mark().Apply(objects, force).Rest();

    public Stage Wait(int seconds) => Do(() => Script.Wait(seconds));

    /// <summary>Ends a resource behind the cluster's back, and waits for its next monitor.</summary>
    public Stage Kill(string resource, string node) =>
        Mark().Do(() => Bench.Kill(this[node], resource)).Wait(10).Rest();

    public Stage Fail(ResourceAction action, string resource, string node) =>
        Do(() => Bench.Failures.Add((node, resource, action)));

    public Stage Break(string node) => Mark().Do(() => Script.Break(this[node]));

    /// <summary>The host keeps its power, and does nothing for a minute.</summary>
    public Stage Hang(string node) => Mark().Do(() => this[node].Pause(60_000));

    /// <summary>Has a host lead, so that the loss of another one costs no election.</summary>
    public Stage Lead(string node)
    {
        if (Script.Leader != this[node])
        {
            Script.Insist($"lets {node} lead", core => core.Get<Microkernel.Kernel.State.IQuorum>()
                .HandOverAsync(node, core.Process.Ended));
        }

        Script.Within(20, () => this[node].Core!.Snapshot.Leader?.Node == node);
        return Rest();
    }

    /// <summary>Takes the quorum from n1, which nobody can fence then.</summary>
    public Stage LeaveAlone() => Break("n2").Break("n3");

    public Stage Do(Action act)
    {
        act();
        return this;
    }

    public static string Or(string text) => text.Length > 0 ? text : "nothing";

    private static string InOrder<T>(IEnumerable<BenchCall<T>> calls, Func<BenchCall<T>, string> name)
    {
        var (steps, endMs) = (new List<List<string>>(), long.MinValue);
        foreach (var call in calls)
        {
            if (call.BeganMs >= endMs)
            {
                steps.Add([]);
            }

            steps[^1].Add(name(call));
            endMs = Math.Max(endMs, call.EndedMs ?? long.MaxValue);
        }

        return Or(string.Join(", ", steps.Select(step => string.Join(" + ", step.Order(StringComparer.Ordinal)))));
    }
}
