using Microkernel.Driver.V1;

namespace Simulation.Cluster.Fields;

/// <summary>The fields of fence devices and levels, in a cluster that loses n3.</summary>
internal static class FencingEffects
{
    private const string Secrets = "Secret one = values: { x: one-x, y: one-y }; Secret two = values: { x: two-x }";
    private const string Level = "FencingLevel n3 = node: n3, level: 1";
    private const string Second = "FenceDevice second = agent: fence_model";

    public static IEnumerable<Effect> All => [.. Devices, .. Levels];

    private static Effect[] Devices =>
    [
        new(
            "FenceDevice.agent",
            "FenceDevice power = agent: $; Resource a; Location a = resource: a, node: n3, score: 1",
            s => Lose(s).Places,
            ("fence_model", "a@n1"), ("fence_broken", "nothing")),
        new(
            "FenceDevice.trustAgent",
            "FenceDevice power = agent: external/blind, trustAgent: $; Resource a; Location a = resource: a, node: n3, score: 1",
            s => Lose(s).Places,
            ("~", "nothing"), ("true", "a@n1")),
        new("FenceDevice.parameters", "FenceDevice power = agent: fence_model, parameters: { login: $ }", s =>
            Told(s).Parameters["login"], ("ann", "ann"), ("bo", "bo")),
        new(
            "FenceDevice.secretParameters.secret",
            $"{Secrets}; FenceDevice power = agent: fence_model, secretParameters: {{ password: {{ secret: $, key: x }} }}",
            Password, ("one", "one-x"), ("two", "two-x")),
        new("FenceDevice.hostMap", "FenceDevice power = agent: fence_model, hostMap: $", s =>
            Told(s).Parameters.GetValueOrDefault("port", "none"),
            ("~", "none"), ("{ n3: '7' }", "7")),
        new(
            "FenceDevice.timeout",
            $"FenceDevice power = agent: fence_hanging, attempts: 1, timeout: $; {Second}; {Fallback}",
            s => Lose(s).Fencings,
            ("~", "power n3"), ("2s", "power n3, second n3")),
        new("FenceDevice.attempts", $"FenceDevice power = agent: fence_broken, attempts: $; {Second}; {Fallback}", s =>
            Lose(s).Fencings,
            ("~", "power n3, power n3, second n3"), ("1", "power n3, second n3")),
        new("FenceDevice.delay", "FenceDevice power = agent: fence_model, delay: $", s =>
            Hang(s).Fencings, ("~", "power n3"), ("1m", "nothing")),
        new("FenceDevice.randomDelay", "FenceDevice power = agent: fence_model, randomDelay: $", s =>
            Hang(s).Fencings, ("~", "power n3"), ("1h", "nothing")),
        new("FenceDevice.monitorInterval", "FenceDevice power = agent: fence_model, monitorInterval: $",
            s => s.Wait(20).Bench.Shots
                .Count(call => call.Request is { Action: FenceAction.Status, Node: "n3" }) > 3
                ? "often"
                : "seldom",
            ("~", "seldom"), ("2s", "often")),
        new("FenceDevice.unfence", "FenceDevice power = agent: fence_model, unfence: $",
            s => Stage.Or(string.Join(' ', s.Bench.Shots.Where(call => call.Request.Action == FenceAction.On)
                .Select(call => call.Node).Distinct().Order())),
            ("~", "nothing"), ("true", "n1 n2 n3")),
    ];

    private static Effect[] Levels =>
    [
        new(
            "FencingLevel.node",
            $"FenceDevice power = agent: fence_broken, attempts: 1; {Second}; FencingLevel more = node: $, level: 2, devices: [{{ device: second }}]",
            s => Lose(s).Shots.Any(call => call.Request.Device == "second") ? "used" : "not used", ("n2", "not used"),
            ("n3", "used")),
        new(
            "FencingLevel.level",
            $"{Second}; FencingLevel n3 = node: n3, level: 2, devices: [{{ device: power }}]; FencingLevel more = node: n3, level: $, devices: [{{ device: second }}]",
            s => Lose(s).Fencings, ("1", "second n3"), ("3", "power n3")),
        new("FencingLevel.devices.device", $"{Second}; {Level}, devices: $", s => Lose(s).Fencings,
            ("[{ device: second }]", "second n3"), ("[{ device: second }, { device: power }]", "second n3, power n3")),
        new(
            "FencingLevel.devices.parameters",
            $"FenceDevice power = agent: fence_model, parameters: {{ login: ann }}; {Level}, devices: [{{ device: power, parameters: $ }}]",
            s => Told(s).Parameters["login"], ("~", "ann"), ("{ login: bo }", "bo")),
        new(
            "FencingLevel.devices.secretParameters.key",
            $"{Secrets}; {Level}, devices: [{{ device: power, secretParameters: {{ password: {{ secret: one, key: $ }} }} }}]",
            Password, ("x", "one-x"), ("y", "one-y")),
        new(
            "FencingLevel.devices.delay",
            $"FenceDevice power = agent: fence_model, delay: 1m; {Level}, devices: [{{ device: power, delay: $ }}]",
            s => Hang(s).Fencings,
            ("~", "nothing"), ("0s", "power n3")),
        new("FencingLevel.powerOn", $"{Level}, devices: [{{ device: power }}], powerOn: $", s => s.Lead("n1")
            .Do(() => s["n3"].PowerOff("it crashes")).Wait(8).Off,
            ("~", "n3"), ("true", "nothing")),
        new(
            "FencingLevel.powerOnAfterFailure", $"{Level}, devices: [{{ device: power }}], powerOnAfterFailure: $",
            s => Hang(s).Wait(8).Off, ("~", "n3"), ("true", "nothing")),
    ];

    /// <summary>In a grace period, the second level would report the host as off, and then be used first.</summary>
    private static string Fallback =>
        "Cluster cluster = gracePeriod: 0s; FencingLevel more = node: n3, level: 2, devices: [{ device: second }]";

    private static Stage Lose(Stage stage) => stage.Lead("n1").Break("n3").Wait(8);

    /// <summary>A host that is off gets no delay.</summary>
    private static Stage Hang(Stage stage) => stage.Lead("n1").Hang("n3").Wait(12);

    private static FenceRequest Told(Stage stage) => Lose(stage).Shots.First().Request;

    private static string Password(Stage stage) => Told(stage).SecretParameters["password"];
}
