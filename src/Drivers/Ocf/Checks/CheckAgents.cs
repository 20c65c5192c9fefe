using Google.Protobuf.WellKnownTypes;
using Microkernel.Driver;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf;

/// <summary>The agents of the class "check", and what their descriptions share.</summary>
internal static class CheckAgents
{
    public static IReadOnlyList<ICheck> Kinds { get; } =
        [new CommandCheck(), new PortCheck(), new UrlCheck(), new LinkCheck()];

    /// <param name="folder">For their notes; it is emptied when the host boots.</param>
    /// <param name="time">The clock.</param>
    public static FixedAgentClass<IResourceAgent> Create(string folder, TimeProvider time)
    {
        var results = new ResourceNotes(Path.Combine(folder, "checks"));
        return new(
            "check",
            [
                .. Kinds.Select(check => new CheckAgent(check, results, time)),
                new NotifyAgent(new ResourceNotes(Path.Combine(folder, "notified")), results, time),
            ]);
    }

    public static Parameter Required(string name, string summary, ParameterType type = ParameterType.String) =>
        new() { Name = name, Summary = summary, Type = type, Reloadable = true, Required = true };

    public static Parameter Optional(string name, string summary) => new(Required(name, summary)) { Required = false };

    public static Parameter Optional(string name, string summary, ParameterType type, string byDefault) =>
        new(Optional(name, summary)) { Type = type, DefaultValue = byDefault };

    public static AgentAction[] Actions(int intervalSeconds) =>
    [
        new() { Name = "start" },
        new() { Name = "stop" },
        new() { Name = "monitor", Interval = new Duration { Seconds = intervalSeconds } },
        new() { Name = "reload" },
    ];

    /// <summary>Tells a recurring monitor from a probe, which must change nothing.</summary>
    public static bool IsRecurring(this ResourceOperation operation) =>
        operation.Action == ResourceAction.Monitor && operation.Meta.GetValueOrDefault("interval", "0") != "0";

    /// <summary>Answers an operator who tests an action by hand.</summary>
    public static ResourceResult Tested(bool isGood, string text) =>
        new(isGood ? Outcome.Ok : Outcome.Failed, ResourceState.Unspecified, text);

    public static ResourceResult Untestable(string action) =>
        Tested(isGood: false, $"{action}: only the action monitor of this agent can be run by hand");

    public static ResourceActionException Unsupported(ResourceOperation operation) =>
        new(Outcome.FailedHere, $"{operation.Agent} has no action {operation.Action}");
}
