using System.Net;
using System.Net.Sockets;
using Microkernel.Import.Sources;

namespace Microkernel.Import;

/// <summary>
/// Names of hosts and their addresses, from files in the form of hosts(5). No name server is asked: the machine that
/// imports may know a name by another address than the cluster does.
/// </summary>
internal sealed class HostAddresses
{
    private readonly List<(IPAddress Address, string Name)> _known = [];

    public static SourceElement Read(ReadOnlyMemory<byte> content, SourceFile file)
    {
        var root = new SourceElement(file.Name, 1, 1, SourceStyle.Statements);
        foreach (var (index, line) in SourceText.Decode(content).Split('\n').Index())
        {
            var words = line.Split('#')[0].Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
            foreach (var name in words.Skip(1))
            {
                root.Add(new SourceAttribute(root, words[0], name, index + 1, 1));
            }
        }

        return root;
    }

    /// <summary>
    /// Takes in what files say. A host's own name is often on a loopback address too, where no peer reaches it.
    /// </summary>
    public void Add(IEnumerable<SourceElement> roots, ImportContext context)
    {
        foreach (var root in roots)
        {
            root.TakeWhole();
            context.Say(
                ImportSeverity.Mapped, root.File, 1, 1, string.Empty, "the addresses of names that other files have");
            foreach (var entry in root.Attributes)
            {
                if (IPAddress.TryParse(entry.Name, out var address) && !IPAddress.IsLoopback(address))
                {
                    _known.Add((address, entry.Value));
                }
            }
        }
    }

    /// <summary>
    /// Returns an address as it is, and that of a name; null where the files have none for it, or several of a family.
    /// </summary>
    public IPAddress? AddressOf(string text, bool prefersIPv6) =>
        IPAddress.TryParse(text, out var address) ? address
        : _known.Where(entry => entry.Name.Equals(text, StringComparison.OrdinalIgnoreCase))
            .Select(entry => entry.Address)
            .Distinct()
            .GroupBy(found => found.AddressFamily == AddressFamily.InterNetworkV6 == prefersIPv6)
                .MaxBy(family => family.Key)?.ToList() is [var only] ? only : null;

    /// <summary>Returns the names of an address; of a name, itself.</summary>
    public IEnumerable<string> NamesOf(string text) =>
        IPAddress.TryParse(text, out var address)
            ? _known.Where(entry => entry.Address.Equals(address)).Select(entry => entry.Name) : [text];
}
