using Google.Protobuf.WellKnownTypes;
using Microkernel.Model;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Workflows;

/// <summary>The resources of a service with their Files, and their past in the audit trail. Pure.</summary>
internal sealed class Release
{
    private readonly Dictionary<string, Object> _present;

    /// <summary>All objects as they were before the changes that have been gone through.</summary>
    private readonly Dictionary<string, Object> _past;

    /// <summary>The titles of the objects that go back.</summary>
    private readonly HashSet<string> _restored = [];

    /// <exception cref="MistakeException">There is no such resource or group.</exception>
    public Release(IReadOnlyList<Object> all, string name)
    {
        _present = all.ToDictionary(one => one.Title());
        _past = new(_present);
        Resources = _present.GetValueOrDefault($"Group/{name}")?.Group.Members.ToList()
            ?? (_present.ContainsKey($"Resource/{name}") ? [name] : throw Mistakes.NotFound(
                "name", $"There is no resource or group named '{name}'", "'mkctl get resources' lists them."));
    }

    public List<string> Resources { get; }

    /// <summary>Takes back the last change, or all after a time. Returns their records, the newest first.</summary>
    /// <exception cref="MistakeException">The trail lacks a revision that it would take.</exception>
    public List<AuditRecord> Undo(IEnumerable<AuditRecord> trail, Timestamp? to)
    {
        var undone = new List<AuditRecord>();
        var parts = Parts();
        // A change of many objects is split into several records.
        foreach (var records in trail.GroupBy(one => (one.Time, one.Node)).Reverse()
            .TakeWhile(one => to is null ? undone.Count == 0 : one.Key.Time > to))
        {
            var changes = records.SelectMany(record => record.Changes).ToList();
            foreach (var change in changes.Where(change => parts.Contains(TitleOf(change))))
            {
                RequireFollowsOn(change);
            }

            changes.FindAll(change => change.Old is not null).ForEach(change => _past[TitleOf(change)] = change.Old);
            parts.UnionWith(changes.Exists(change => parts.Contains(TitleOf(change))) ? Parts() : []);
            var own = changes.FindAll(change => parts.Contains(TitleOf(change)) && IsRevision(change));
            if (own.Count > 0 && !(to is not null && own.TrueForAll(change => change.Old.Secret is not null)))
            {
                own.ForEach(RequireKept);
                _restored.UnionWith(own.Select(TitleOf));
                undone.Add(records.First());
            }
        }

        return undone;
    }

    /// <summary>Returns the objects that differ from what they were, as they are to be applied.</summary>
    public List<Object> Restored() =>
    [
        .. from title in _restored.Order(StringComparer.Ordinal)
           let now = _present.GetValueOrDefault(title)
           let earlier = now is null ? Recreated(_past[title]) : WithSpecOf(now, _past[title])
           where now?.SaysTheSameAs(earlier) != true
           select earlier,
    ];

    private static string TitleOf(AuditChange change) => (change.New ?? change.Old).Title();

    /// <summary>To disable a resource or to label it makes no revision. The trail hides how a Secret differs.</summary>
    private static bool IsRevision(AuditChange change) => change.Old is not null && (change.New is null
        || (change.Old.Secret is null
            ? !WithSpecOf(change.New, change.Old).SaysTheSameAs(change.New) || IsOnlyNamed(change.Old)
            : change.Old.Metadata.Generation != change.New.Metadata.Generation));

    private static bool IsOnlyNamed(Object item) => item.Spec()!.CalculateSize() == 0;

    private static Object Recreated(Object deleted) =>
        new(deleted) { Metadata = new(deleted.Metadata) { Revision = 0, Generation = 0, Created = null } };

    /// <summary>What an operator has stopped, or has put into maintenance, stays so.</summary>
    private static Object WithSpecOf(Object now, Object earlier)
    {
        var next = new Object(earlier) { Metadata = now.Metadata.Clone() };
        if (next.Resource is { } resource)
        {
            Holds.Copy(now, next);
            resource.InstanceName = now.Resource.InstanceName;
        }

        return next;
    }

    private static void RequireKept(AuditChange change)
    {
        if (change.Old.Secret is not null || IsOnlyNamed(change.Old))
        {
            throw Mistakes.Refused(
                "name", $"The change to undo includes {change.Old.Title()}, whose earlier content is not kept",
                "Set that again yourself. With --to, a change of nothing but Secrets is skipped.");
        }
    }

    /// <summary>A rename or a restore changes objects without a record of what they were.</summary>
    private void RequireFollowsOn(AuditChange change)
    {
        var later = _past.GetValueOrDefault(TitleOf(change));
        if (change.New is { Secret: null } made && !IsOnlyNamed(made) && later is not null && !IsOnlyNamed(later)
            && !WithSpecOf(later, made).SaysTheSameAs(later))
        {
            throw Mistakes.Refused(
                "name", $"The audit trail lacks a change of {made.Title()}", "Apply your saved manifests.");
        }
    }

    /// <summary>Returns the titles of the resources, and of the Files and Secrets that they needed then.</summary>
    private HashSet<string> Parts()
    {
        var resources = Resources.ConvertAll(name => _past[$"Resource/{name}"]);
        var files = FileNeeds.Of(resources, _past.Values.Where(one => one.File is not null))
            .SelectMany(needs => needs).ToList();
        var secrets = resources.SelectMany(one => one.Resource.SecretParameters.Values)
            .Concat(files.Select(one => one.File.Secret).OfType<SecretReference>())
            .Select(one => $"Secret/{one.Secret}");
        return [.. resources.Concat(files).Select(one => one.Title()), .. secrets];
    }
}
