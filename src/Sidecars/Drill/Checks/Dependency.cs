using Microkernel.V1;

namespace Microkernel.Drill.Checks;

/// <summary>Something that a running service depends on.</summary>
/// <param name="Question">How a host is asked about it.</param>
/// <param name="Evidence">The weakest evidence on the way from the service to it.</param>
/// <param name="Origin">The file or unit that names it; empty if the service itself shows it.</param>
/// <param name="Levels">How deep it lies in a directory that the service depends on.</param>
internal sealed record Dependency(HostQuestion Question, Evidence Evidence, string Origin = "", int Levels = 0)
{
    /// <summary>Whether a file names it on both hosts and only the target has it, as a maintenance flag.</summary>
    public bool IsTargetsOwn { get; init; }

    /// <summary>Whether the resource's definition names it, so that its presence is checked already.</summary>
    public bool IsDeclared { get; init; }

    public string Name => Question.Name;

    /// <summary>The word of the annotation that leaves it out.</summary>
    public string Word => SocketName.Parse(Name) switch
    {
        null => Question.Kind == Kind.ConfigurationTest ? "configuration-test" : Name,
        { IsUnix: true } socket => socket.Path,
        { Port: 0 } socket => $"{socket.Address}",
        var socket => $"{socket.Protocol}/{socket.Port}",
    };

    /// <summary>Tells it from other dependencies; a unit and its user often have one name.</summary>
    public string Key => Question.Kind is Kind.User or Kind.Group ? $"account {Name}" : Word;

    /// <summary>The subject of a sentence about it.</summary>
    public string Title => Question.Kind switch
    {
        Kind.User => $"the user {Name}",
        Kind.Group => $"the group {Name}",
        Kind.Unit => $"the unit {Name}",
        Kind.Port => $"its port {Name}",
        Kind.Peer when SocketName.Parse(Name) is { IsUnix: false, Port: 0 } => $"the neighbour {Word}",
        Kind.Peer => $"the connection to {Name}",
        Kind.HostName => $"the host name {Name}",
        Kind.Routes => $"the address {Name}",
        _ when Origin.Length > 0 || Levels > 0 => Name,
        _ => Question.Use switch
        {
            Use.Program => $"the program {Name}",
            Use.Library => $"the library {Name}",
            _ => Name,
        },
    } + (Origin.Length > 0 ? $", which {Origin} names," : "");
}

/// <summary>A dependency as the active host and the target have it.</summary>
internal sealed record Sighting(Dependency Need, HostFact Here, HostFact There);
