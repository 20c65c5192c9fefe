using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>What a target lacks now, but would have by the time that a resource starts there.</summary>
internal sealed record Provisions
{
    /// <summary>Whether earlier resources may bring file systems, devices or interfaces.</summary>
    public bool Storage { get; init; }

    /// <summary>Whether anything but addresses would start before it.</summary>
    public bool MoreThanAddresses { get; init; }

    /// <summary>The addresses that move with it.</summary>
    public IReadOnlyList<string> Addresses { get; init; } = [];

    /// <summary>The links that earlier resources make.</summary>
    public IReadOnlyList<string> Paths { get; init; } = [];

    /// <summary>The sockets that the resources which move with it would listen on.</summary>
    public IReadOnlyList<SocketName> Opened { get; init; } = [];

    /// <summary>The sockets of the resources that would leave the target.</summary>
    public IReadOnlyList<SocketName> Freed { get; init; } = [];

    public static IEnumerable<SocketName> PortsOf(HostFact service) =>
        service.Needs.Where(need => need.Question.Kind == Kind.Port)
            .Select(need => SocketName.Parse(need.Question.Name)).OfType<SocketName>();

    public bool NamesAddress(string text) => Addresses.Any(one => text.Contains(one, StringComparison.Ordinal));
}
