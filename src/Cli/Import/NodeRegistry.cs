using System.Diagnostics.CodeAnalysis;
using Microkernel.Import.Sources;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Import;

/// <summary>
/// The nodes of the cluster, by the names that files know them by. Case does not matter, and a host name without its
/// domain is enough where one node alone has it.
/// </summary>
internal sealed class NodeRegistry(ImportContext context)
{
    private readonly Dictionary<string, ObjectDraft> _nodes = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<int, ObjectDraft> _numbered = [];
    private readonly Dictionary<int, string> _known = [];
    private readonly List<string> _noted = [];

    /// <summary>Gets whether any file names the nodes.</summary>
    public bool AreNamed => _noted.Count + _nodes.Count > 0;

    /// <summary>Gets the names of the Node objects, in the order in which they came.</summary>
    public IReadOnlyList<string> Names => [.. _nodes.Values.Select(d => d.Object.Name())];

    /// <summary>
    /// Gets names of hosts and guests that had no cluster manager of their own, and are no nodes here.
    /// </summary>
    public HashSet<string> Remote { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Finds a node.</summary>
    public bool TryGet(string source, [NotNullWhen(true)] out ObjectDraft? node)
    {
        if (_nodes.TryGetValue(source, out node))
        {
            return true;
        }

        var host = HostOf(source);
        var alike = _nodes.Where(
            n => string.Equals(HostOf(n.Key), host, StringComparison.OrdinalIgnoreCase)
            && (host == source || HostOf(n.Key) == n.Key)).Take(2).ToList();
        node = alike.Count == 1 ? alike[0].Value : null;
        return node is not null;
    }

    /// <summary>Notes the number by which another file may name a node; returns whether no other node has it.</summary>
    public bool Number(ObjectDraft node, int id) => _numbered.TryAdd(id, node) || _numbered[id] == node;

    /// <summary>Takes a number that a file gives a node.</summary>
    public void Number(ObjectDraft node, int id, SourceAttribute said)
    {
        var isItsOwn = Number(node, id);
        context.Say(
            isItsOwn ? ImportSeverity.Mapped : ImportSeverity.LeftOut,
            said,
            isItsOwn
                ? "the cluster numbers its members itself"
                : $"{_numbered[id].Object.Title()} has this number too");
    }

    /// <summary>
    /// Returns the name of the node with a number in the old cluster; null when none is known to have it.
    /// </summary>
    public string? WithId(int id) => _numbered.GetValueOrDefault(id)?.Object.Name();

    /// <summary>Notes the name and number that a file has for a node, whichever file declares the node.</summary>
    public void Note(int? id, string name)
    {
        _noted.Add(name);
        if (id is { } number)
        {
            _known.TryAdd(number, name);
        }
    }

    /// <summary>
    /// Returns the name that some file has for the host with one of these names; null when none does.
    /// </summary>
    public string? KnownAs(IEnumerable<string> aliases) => aliases.SelectMany(alias => _noted.Concat(_nodes.Keys)
        .Where(name => string.Equals(HostOf(name), HostOf(alias), StringComparison.OrdinalIgnoreCase)))
            .FirstOrDefault();

    /// <summary>Returns the name that some file has for the node with a number; null when none does.</summary>
    public string? KnownAs(int id) => _known.GetValueOrDefault(id);

    /// <summary>Returns the node that a file declares, new or known from another file.</summary>
    public ObjectDraft Declare(string source, SourceElement from)
    {
        if (TryGet(source, out var known))
        {
            if (known.Source != from)
            {
                known.Comment($"and from {from.File.ShortName}:{from.Line}: {from}");
            }

            return known;
        }

        Kinds.TryGet("Node", out var kind);
        var name = context.Names.Claim(kind!, source);
        return _nodes[source] = context.Add(new V1.Object { Node = new NodeSpec() }, name, from);
    }

    /// <summary>Returns the node that a file only names; one that no file declares is declared by that.</summary>
    public ObjectDraft Mention(string source, SourceElement from)
    {
        if (TryGet(source, out var known))
        {
            return known;
        }

        var draft = Declare(source, from);
        context.Say(
            ImportSeverity.ChangedMeaning,
            from,
            from.ToString(),
            $"no file declares the node {source}, so {draft.Object.Title()} is declared by being named here; the old"
                + " cluster knew its nodes by membership");
        draft.Comment("No file declares this node; it is named here.");
        return draft;
    }

    private static string HostOf(string name) =>
        System.Net.IPAddress.TryParse(name, out _) ? name : name.Split('.', 2)[0];
}
