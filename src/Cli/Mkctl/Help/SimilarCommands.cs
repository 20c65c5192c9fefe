namespace Microkernel.Cli.Help;

/// <summary>Commands that are easily confused, and what each is for. The help of each shows them all.</summary>
/// <param name="Topic">What they have in common, as a heading.</param>
/// <param name="Everyday">Those that are enough on most days.</param>
/// <param name="Others">The rest.</param>
internal sealed record SimilarCommands(
    string Topic, IReadOnlyList<SimilarCommands.Use> Everyday, IReadOnlyList<SimilarCommands.Use> Others)
{
    public static IReadOnlyList<SimilarCommands> All { get; } =
    [
        new(
            "To look into the past",
            [
                new("events", "what has happened recently"),
                new("why", "why a resource runs where it does, or ran there (--at)"),
            ],
            [
                new("incidents", "what went wrong"),
                new("availability", "how long services were down in a month"),
                new("history", "an earlier period, or while the cluster is down"),
                new("logs", "what a resource's agent printed"),
                new("audit", "who made a change"),
                new("diff", "how the configuration has changed (--since)"),
                new("fence history", "what the fence devices answered"),
                new("replay", "what the cluster planned at a given time"),
            ]),
        new(
            "To take something out of service",
            [
                new("standby", "a host: its services move away"),
                new("disable", "a service: it stops"),
                new("maintenance on", "hands off: services keep running, and you are in charge"),
            ],
            [
                new("node down", "a host that will be switched off or disconnected"),
                new("cluster stop", "all hosts, as before a power outage"),
                new("ban", "one service on one host"),
                new("unmanage", "hands off one service, which is still monitored"),
                new("node remove", "a host that will never return"),
                new("leave", "a host that will never return, and runs nothing any more"),
            ]),
        new(
            "To make a backup",
            [
                new("backup", "the cluster's state, once"),
                new("backups schedule", "the cluster's state, regularly"),
            ],
            [new("vm backup", "the disks of a guest")]),
        new(
            "To read a log",
            [new("logs", "what a resource's agent printed")],
            [new("log inspect", "the consensus log of a stopped node that may be damaged")]),
    ];

    /// <summary>Finds those that a command belongs to, or that one of its own commands belongs to.</summary>
    /// <param name="path">Its words after <c>mkctl</c>.</param>
    /// <param name="isGroup">Whether it only groups other commands, and has no action of its own.</param>
    public static IEnumerable<SimilarCommands> Of(string path, bool isGroup) => All.Where(
        similar => similar.Everyday.Concat(similar.Others).Any(use => use.Command == path
            || (isGroup && use.Command.StartsWith($"{path} ", StringComparison.Ordinal))));

    public IEnumerable<string> Lines() =>
        [$"{Topic}, use:", .. Everyday.Select(Line), "In special cases, use:", .. Others.Select(Line)];

    private static string Line(Use use) => $"  {use.Command,-18}{use.Purpose}";

    /// <param name="Command">Its words after <c>mkctl</c>.</param>
    /// <param name="Purpose">When it is the right one.</param>
    internal sealed record Use(string Command, string Purpose);
}
