using Etcdserverpb;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.Resources;

/// <summary>Keeps a replaced File in the store until all that was started with it has stopped. Pure.</summary>
internal static class EarlierFiles
{
    /// <summary>
    /// What a change writes: every File that it replaces, since a start may begin at the same moment.
    /// </summary>
    public static IEnumerable<RequestOp> Keep(ClusterSnapshot before, ClusterSnapshot after) =>
        from file in before.OfKind(Object.SpecOneofCase.File)
        let next = after.Find(Object.SpecOneofCase.File, file.Name())
        where !file.File.Equals(next?.File) && (next is not null || InUse(before).Contains(Fingerprints.OfFile(file)))
        select Tables.EarlierFiles.Put(Fingerprints.OfFile(file), file.File);

    /// <summary>Writes that forget those that no record names.</summary>
    public static IEnumerable<RequestOp> Forget(ClusterSnapshot snapshot) => snapshot.EarlierFiles.IsEmpty ? []
        : snapshot.EarlierFiles.Keys.Except(InUse(snapshot))
            .Select(digest => Tables.EarlierFiles.Delete(digest));

    private static IEnumerable<string> InUse(ClusterSnapshot snapshot) =>
        snapshot.Resources.Notable.Select(pair => pair.Value).Concat(snapshot.EarlierDefinitions.Values)
            .SelectMany(record => record.Files);
}
