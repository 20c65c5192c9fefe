using System.IO.Enumeration;
using Microkernel.Node.V1;
using Microkernel.Scheduling.Configuration;

namespace Microkernel.Kernel.State;

/// <summary>Decides which changes of a definition its agent can reload without a restart. Pure.</summary>
internal static class Reloads
{
    /// <summary>Whether what runs differs from what is declared, and only in what its agent can reload.</summary>
    public static bool IsDue(ClusterSnapshot snapshot, ResourceOnNode at, ResourceRecord record)
    {
        if (record.State != RecordedState.Started || record.Reloadable.Count == 0 || record.MigratedTo.Length > 0 ||
            snapshot.DeclarationOf(at.Resource) is not { } declared ||
            snapshot.DigestOf(declared) == record.Digest || !snapshot.IsManagedOn(declared, at.Node))
        {
            return false;
        }

        var asBefore = declared.Resource.Clone();
        foreach (var parameter in record.Parameters.Keys.Union(declared.Resource.Parameters.Keys)
            .Where(name =>
                record.Reloadable.Any(known => FileSystemName.MatchesSimpleExpression(known, name, ignoreCase: false))))
        {
            if (record.Parameters.TryGetValue(parameter, out var value))
            {
                asBefore.Parameters[parameter] = value;
            }
            else
            {
                asBefore.Parameters.Remove(parameter);
            }
        }

        return DefinitionDigest.Of(asBefore) == record.Digest;
    }
}
