using System.Net;
using Microkernel.Driver;

namespace Microkernel.Drivers.Ocf;

/// <summary>What reports the loss of a <see cref="Subject"/>.</summary>
internal enum SubjectKind
{
    Address,
    Path,
    Unit,
}

/// <summary>Something on this host without which a resource may have failed.</summary>
internal readonly record struct Subject(SubjectKind Kind, string Name)
{
    /// <summary>Whether it is a unit that should stay stopped, so that its start is the event.</summary>
    public bool IsStopped { get; private init; }

    public static Subject Address(IPAddress address) =>
        new(SubjectKind.Address, new IPAddress(address.GetAddressBytes()).ToString());

    public static Subject Path(string path) =>
        new(SubjectKind.Path, string.Join('/', path.Split('/', StringSplitOptions.RemoveEmptyEntries)));

    public static Subject Unit(string name) => new(SubjectKind.Unit, name);

    public static Subject StoppedUnit(string name) => Unit(name) with { IsStopped = true };

    /// <summary>
    /// Returns the addresses and absolute paths among parameters, whatever their names: each agent has its own.
    /// </summary>
    public static HashSet<Subject> Of(AgentParameters parameters)
    {
        HashSet<Subject> subjects = [];
        foreach (var value in parameters.Values.Values)
        {
            if (value.StartsWith('/'))
            {
                subjects.Add(Path(value));
            }
            // A number alone would pass for an address.
            else if (value.AsSpan().ContainsAny('.', ':') && IPAddress.TryParse(value.Split('/')[0], out var address))
            {
                subjects.Add(Address(address));
            }
        }
        return subjects;
    }
}
