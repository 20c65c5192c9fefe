using Microkernel.Driver.V1;
using Simulation.Cluster.Scenarios;
using static Simulation.Cluster.Scenarios.Script;

namespace Simulation.Cluster.Fields;

/// <summary>What the agents of a database see, held against the trace that was recorded under Pacemaker.</summary>
internal static class Clones
{
    private const string Database = """
        Resource db = stickiness: 5, clone: { max: 3, notify: true, promotable: {} };
        Location spare = resource: db, node: n4, score: -INFINITY
        """;

    private const string Switchover = "Location ban = resource: db, node: n1, role: Promoted, score: -INFINITY";

    private static readonly string[] Promotion = ["pre-promote ", "promote ", "post-promote "];

    private static readonly string[] Lists = ["active", "promoted", "unpromoted", "demote", "stop", "start", "promote"];

    [Scenario(4)]
    public static void Agent_InTheRecordedScenarios_GetsTheCallsAndListsThatPacemakerGave(Script script)
    {
        var stage = new Stage(script).Lead("n4");

        Compare("start", stage.Then(Database));
        Compare("switchover", stage.Then(Switchover));
        Compare("switch back", stage.Delete("ban"));
        Compare("replica fails", stage.Fail(ResourceAction.Monitor, "db", "n2"));
        Compare("replica is gone", stage.Kill("db", "n3"));
        // Pacemaker promotes the failed primary again, and we promote a healthy replica.
        Compare("primary fails", stage.Fail(ResourceAction.Monitor, "db", "n1"), Promotion);
        ReturnRole();
        Compare("primary is gone", stage.Kill("db", "n1"), ["demote ", .. Promotion]);
        ReturnRole();
        Compare("standby", Standby(true));
        Compare("end of standby", Standby(false));
        Compare("primary's host is lost", stage.Break("n1"));
        Compare("primary's host returns", stage.Do(() => script.Repair(stage["n1"])).Wait(30));
        Compare("stop", stage.Then(Database.Replace("db = ", "db = targetRole: Stopped, ", StringComparison.Ordinal)));

        void ReturnRole()
        {
            Expect(stage.Places == "db@n1 db@n2* db@n3", stage.Places);
            stage.CleanUp("db").Then("Location home = resource: db, node: n1, role: Promoted, score: INFINITY");
            stage.Delete("home").Rest().Mark();
        }

        Stage Standby(bool on) => stage.Do(() =>
            script.Change(Microkernel.V1.Object.SpecOneofCase.Node, "n1", found => found.Node.Standby = on));
    }

    [Scenario(4)]
    public static void OldPrimary_ReturnsCrashedAndCannotBeStopped_NewPrimaryKeepsItsRole(Script script)
    {
        var stage = new Stage(script).Lead("n4").Then(Database).Break("n1").Wait(15).Rest().Mark();
        stage.Bench.Answer = (node, _) => node == "n1" ? Crashed(exitCode: 9) : null;

        // The first failed stop has it fenced, and the second blocks it.
        stage.Do(() => script.Repair(stage["n1"])).Wait(60).Do(stage["n1"].PowerOn).Wait(60);

        Expect(stage.Calls.Count(call => call is { Node: "n1", Request.Action: ResourceAction.Stop }) >= 2);
        Expect(!Steps(stage).Any(step => step.Contains("promote=", StringComparison.Ordinal)));
        Expect(stage.Places == "db@n2* db@n3");
    }

    [Scenario(4)]
    public static void Replica_ReturnsCrashed_IsRecoveredAsAReplica(Script script)
    {
        var stage = new Stage(script).Lead("n4").Then(Database).Break("n2").Wait(15).Rest().Mark();

        stage.Fail(ResourceAction.Monitor, "db", "n2").Do(() => script.Repair(stage["n2"])).Wait(30);

        // Its stop begins with a demotion, in case the probe has hidden a primary.
        Compare("replica fails", stage, "demote ");
    }

    [Scenario(4)]
    public static void Instance_ToBeStoppedDuringAPromotion_WaitsForIt(Script script)
    {
        var stage = new Stage(script).Then("Resource db = clone: { max: 3, promotable: {} }").Mark();
        stage.Bench.Milliseconds = request => request.Action == ResourceAction.Promote ? 15_000 : null;

        stage.Apply(Switchover).Wait(5).Apply("Location off = resource: db, node: n3, score: -INFINITY").Rest();

        Expect(stage.Actions == "demote db@n1, promote db@n2, stop db@n3, start db@n4", stage.Actions);
    }

    [Scenario(4)]
    public static void Primary_NotifiedOfItsDemotion_IsNotMonitoredUntilItsStop(Script script)
    {
        var stage = new Stage(script).Then(Database);
        stage.Bench.Milliseconds = request => request.Action == ResourceAction.Notify ? 15_000 : null;

        var calls = stage.Then("Location off = resource: db, node: n1, score: -INFINITY").Calls
            .Where(call => call.Node == "n1").Select(call => call.Request.Action);

        var seen = string.Join(' ', calls.SkipWhile(action => action == ResourceAction.Monitor));
        Expect(seen == "Notify Demote Notify Notify Stop", seen);
    }

    private static ExecuteResponse Crashed(int exitCode) => new()
    {
        Outcome = Outcome.Failed,
        ExitCode = exitCode,
        Attributes = { new AttributeChange { Name = "promotion:db", Value = "1001" } },
    };

    private static void Compare(string scenario, Stage stage, params string[] without)
    {
        using var trace = new StreamReader(typeof(Clones).Assembly.GetManifestResourceStream("pacemaker.txt")!);
        var theirs = Text(trace.ReadToEnd().Split($"== {scenario}\n")[1].Split("== ")[0].TrimEnd().Split('\n'));
        var ours = Text(Steps(stage.Wait(15).Rest()));
        Expect(ours == theirs, $"'{scenario}' as under Pacemaker:\n{theirs}\nand not:\n{ours}");
        stage.Mark();

        string Text(IEnumerable<string> lines) => string.Join('\n', lines.Where(line =>
            !new[] { " ", "monitor", "probe" }.Concat(without)
                .Any(word => line.StartsWith(word, StringComparison.Ordinal)))
            .Select(line => without.Contains("promote ") ? line.Split(" promote=")[0] : line));
    }

    /// <summary>The calls since the last mark, in the form of a trace.</summary>
    private static IEnumerable<string> Steps(Stage stage) =>
        from call in stage.Calls
        where call.Request.Action != ResourceAction.Monitor
        let meta = call.Request.Meta
        let action = meta.TryGetValue("notify_type", out var type)
            ? $"{type}-{meta["notify_operation"]}"
            : call.Request.Action.ToString().ToLowerInvariant()
        let lists = string.Concat(Lists.Where(list => meta[$"notify_{list}_uname"] != " ")
            .Select(list => $" {list}={meta[$"notify_{list}_uname"].Replace(' ', ',')}"))
        group call.Node by (action, lists) into step
        select $"{step.Key.action} {string.Join(',', step.Order(StringComparer.Ordinal))}{step.Key.lists}";
}
