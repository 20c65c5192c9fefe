using Microkernel.V1;

namespace Microkernel.Model.History;

/// <summary>The index terms of a record: its kind, and each node and resource that it is about.</summary>
public static class IndexTerms
{
    /// <summary>A plan for a whole cluster is found by its kind and time.</summary>
    private const int SubjectsMax = 200;

    /// <summary>Returns the words of a record.</summary>
    public static IEnumerable<string> Of(HistoryRecord record)
    {
        ArgumentNullException.ThrowIfNull(record);
        IEnumerable<string> words = record.ContentCase switch
        {
            HistoryRecord.ContentOneofCase.Event => [Kind(HistoryKind.Event), .. About(record.Event.About)],
            HistoryRecord.ContentOneofCase.Operation =>
                [Kind(HistoryKind.Operation), Resource(record.Operation.Resource)],
            HistoryRecord.ContentOneofCase.Change =>
            [
                Kind(HistoryKind.Change),
                .. record.Change.Changes.SelectMany(change => About(
                    Model.ObjectExtensions.Reference(change.New ?? change.Old))),
                .. Target(record.Change.Target),
            ],
            HistoryRecord.ContentOneofCase.Plan =>
            [
                Kind(HistoryKind.Plan),
                .. record.Plan.Plan.Actions.SelectMany(
                    action => (string[])[Resource(action.Resource), Node(action.Node)]),
            ],
            _ => [],
        };
        return words.Append(Node(record.Node)).Where(word => !word.EndsWith(':')).Distinct().Take(SubjectsMax);
    }

    /// <summary>Returns the words that a question asks for; the first leads to the fewest records.</summary>
    public static IEnumerable<string> Of(ListHistoryRequest request)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (request.Kind is HistoryKind.Plan or HistoryKind.Change)
        {
            yield return Kind(request.Kind);
        }

        if (request.Resource.Length > 0)
        {
            yield return Resource(request.Resource);
        }

        if (request.Node.Length > 0)
        {
            yield return Node(request.Node);
        }

        if (request.Kind is HistoryKind.Event or HistoryKind.Operation)
        {
            yield return Kind(request.Kind);
        }
    }

    private static string Kind(HistoryKind kind) => "kind:" + kind.ToString().ToLowerInvariant();

    /// <summary>Returns the word of a node: of all that it recorded, and of all that is about it.</summary>
    public static string Node(string name) => "node:" + name;

    /// <summary>An instance of a clone is found by the name of its resource.</summary>
    private static string Resource(string name) => "resource:" + name.Split(':')[0];

    private static IEnumerable<string> About(ObjectReference? about) => about switch
    {
        null => [],
        { Kind: "Node" } => [Node(about.Name)],
        _ => [Resource(about.Name)],
    };

    /// <summary>The trail writes what a call was about as <c>Node/vapp1</c>.</summary>
    private static IEnumerable<string> Target(string target) => target.Split(", ").Select(one => one.Split('/', 2))
        .Where(parts => parts.Length == 2)
        .SelectMany(parts => About(new ObjectReference { Kind = parts[0], Name = parts[1] }));
}
