using System.Collections.Immutable;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Microkernel.Node.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Kernel.State;

/// <summary>Turns a change of a key into the next snapshot.</summary>
internal static class ClusterSnapshotChanges
{
    /// <summary>The snapshot as a transaction would leave it. Deletions of whole ranges are left out.</summary>
    public static ClusterSnapshot With(this ClusterSnapshot current, IEnumerable<Etcdserverpb.RequestOp> writes) =>
        writes.Aggregate(current with { Revision = current.Revision + 1 }, (next, write) => next.With(
            (write.RequestPut?.Key ?? write.RequestDeleteRange.Key).ToStringUtf8(), write.RequestPut?.Value,
            next.Revision));

    /// <summary>The snapshot after a key was put (<paramref name="value"/>) or deleted (null).</summary>
    public static ClusterSnapshot With(this ClusterSnapshot current, string key, ByteString? value, long revision)
    {
        if (Under(key, StateKeys.Objects, out _))
        {
            return current with
            {
                Objects = value is null
                    ? current.Objects.Remove(key)
                    : current.Objects.SetItem(key, Stamped(Object.Parser.ParseFrom(value), revision)),
                ObjectsRevision = Math.Max(current.ObjectsRevision, revision),
            };
        }

        if (Under(key, StateKeys.Deletions, out _))
        {
            return current with
            {
                Deletions = value is null
                    ? current.Deletions.Remove(key)
                    : current.Deletions.SetItem(key, DeletionRecord.Parser.ParseFrom(value)),
                ObjectsRevision = Math.Max(current.ObjectsRevision, revision),
            };
        }

        if (Under(key, StateKeys.Resources, out var rest) && rest.Split('/', 2) is [var node, var resource])
        {
            return current with
            {
                StoredResources = value is null
                    ? current.StoredResources.Remove(new ResourceOnNode(node, resource))
                    : current.StoredResources.SetItem(
                        new ResourceOnNode(node, resource), ResourceRecord.Parser.ParseFrom(value)),
            };
        }

        if (Under(key, StateKeys.Cleanups, out rest) && rest.Split('/', 2) is [var cleanedNode, var cleaned])
        {
            return current with
            {
                Cleanups = Changed(
                    current.Cleanups, new ResourceOnNode(cleanedNode, cleaned), value, CleanupRecord.Parser),
            };
        }

        if (Under(key, StateKeys.Refreshes, out rest) && rest.Split('/', 2) is [var probedNode, var probed])
        {
            return current with
            {
                Refreshes = value is null
                    ? current.Refreshes.Remove(new ResourceOnNode(probedNode, probed))
                    : current.Refreshes.SetItem(new ResourceOnNode(probedNode, probed), revision),
            };
        }

        if (Under(key, StateKeys.Attributes, out rest) && rest.Split('/', 2) is [var described, var attribute])
        {
            return current with
            {
                Attributes = Changed(
                    current.Attributes, new AttributeOfNode(described, attribute), value, AttributeRecord.Parser),
            };
        }

        if (Under(key, StateKeys.Reports, out rest))
        {
            return current with { Reports = Changed(current.Reports, rest, value, NodeReport.Parser) };
        }

        if (Under(key, StateKeys.Members, out rest))
        {
            return current with
            {
                Members = Changed(current.Members, rest, value, MemberRecord.Parser),
                MemberRevisions = value is null
                    ? current.MemberRevisions.Remove(rest)
                    : current.MemberRevisions.SetItem(rest, revision),
            };
        }

        if (Under(key, StateKeys.EarlierFiles, out rest))
        {
            return current with { EarlierFiles = Changed(current.EarlierFiles, rest, value, V1.FileSpec.Parser) };
        }

        if (Under(key, StateKeys.EarlierDefinitions, out rest))
        {
            return current with
            {
                EarlierDefinitions = Changed(current.EarlierDefinitions, rest, value, ResourceRecord.Parser),
            };
        }

        if (Under(key, StateKeys.Moves, out rest))
        {
            return current with { Moves = Changed(current.Moves, rest, value, MoveRecord.Parser) };
        }

        if (Under(key, StateKeys.Restarts, out _))
        {
            return current with { Restarts = Changed(current.Restarts, key, value, RestartRecord.Parser) };
        }

        if (Under(key, StateKeys.Removals, out rest))
        {
            return current with
            {
                Removals = value is null
                    ? current.Removals.Remove(rest)
                    : current.Removals.SetItem(rest, (RemovalRecord.Parser.ParseFrom(value), revision)),
            };
        }

        if (Under(key, StateKeys.FenceRequests, out rest))
        {
            return current with
            {
                FenceRequests = Changed(current.FenceRequests, rest, value, FenceRequestRecord.Parser),
            };
        }

        if (Under(key, StateKeys.FenceResults, out rest))
        {
            return current with { FenceResults = Changed(current.FenceResults, rest, value, FenceResultRecord.Parser) };
        }

        if (Under(key, StateKeys.DeviceChecks, out rest))
        {
            return current with { DeviceChecks = Changed(current.DeviceChecks, rest, value, DeviceCheckRecord.Parser) };
        }

        if (Under(key, StateKeys.FenceAgents, out rest))
        {
            return current with { FenceAgents = Changed(current.FenceAgents, rest, value, FenceAgentRecord.Parser) };
        }

        if (Under(key, StateKeys.AgentTraits, out rest))
        {
            return current with
            {
                AgentTraits = Changed(current.AgentTraits, rest, value, Microkernel.V1.AgentTraitsInfo.Parser),
            };
        }

        if (Under(key, StateKeys.InFlightFencings, out rest))
        {
            return current with
            {
                InFlightFencings = Changed(current.InFlightFencings, rest, value, ShotRecord.Parser),
            };
        }

        if (Under(key, StateKeys.Groups, out rest))
        {
            return current with { Groups = Changed(current.Groups, rest, value, GroupRecord.Parser) };
        }

        if (Under(key, StateKeys.Tokens, out rest))
        {
            return current with { Tokens = Changed(current.Tokens, rest, value, TokenRecord.Parser) };
        }

        if (Under(key, StateKeys.Issued, out rest))
        {
            return current with { Issued = Changed(current.Issued, rest, value, IssuedRecord.Parser) };
        }

        if (Under(key, StateKeys.Revoked, out rest))
        {
            return current with { Revoked = Changed(current.Revoked, rest, value, RevocationRecord.Parser) };
        }

        if (Under(key, StateKeys.Trust, out rest))
        {
            return current with { Trust = Changed(current.Trust, rest, value, TrustRecord.Parser) };
        }

        return key switch
        {
            StateKeys.Leader => current with
            {
                Leader = value is null ? null : LeaderRecord.Parser.ParseFrom(value),
                LeaderRevision = value is null ? 0 : revision,
            },
            StateKeys.Authority => current with
            {
                Authority = value is null ? null : AuthorityRecord.Parser.ParseFrom(value),
                AuthorityRevision = value is null ? 0 : revision,
            },
            StateKeys.Notify => current with
            {
                Notifications = value is null ? null : Notify.V1.NotifyState.Parser.ParseFrom(value),
                NotificationsRevision = value is null ? 0 : revision,
            },
            StateKeys.Arbiter => current with
            {
                Arbiter = value is null ? new ArbiterState() : ArbiterState.Parser.ParseFrom(value),
                ArbiterRevision = value is null ? 0 : revision,
            },
            StateKeys.History => current with { History = value is null ? ("", 0) : (value.ToStringUtf8(), revision) },
            StateKeys.ObjectsGuard => current with { ObjectsGuardRevision = value is null ? 0 : revision },
            StateKeys.HighestRemovedId =>
                current with { HighestRemovedId = value is null ? 0 : UInt32Value.Parser.ParseFrom(value).Value },
            StateKeys.Drill =>
                current with { Drill = value is null ? null : Microkernel.V1.DrillReport.Parser.ParseFrom(value) },
            StateKeys.Formation => current with
            {
                Formation = value is null ? null : FormationRecord.Parser.ParseFrom(value),
            },
            StateKeys.HeartbeatKey => current with
            {
                HeartbeatKey = value is null ? null : HeartbeatKeyRecord.Parser.ParseFrom(value),
            },
            _ => current,
        };
    }

    private static bool Under(string key, string prefix, out string rest)
    {
        var under = key.StartsWith(prefix, StringComparison.Ordinal);
        rest = under ? key[prefix.Length..] : "";
        return under;
    }

    private static ImmutableDictionary<TKey, TValue> Changed<TKey, TValue>(
        ImmutableDictionary<TKey, TValue> current, TKey key, ByteString? value, MessageParser<TValue> parser)
        where TKey : notnull
        where TValue : IMessage<TValue> =>
        value is null ? current.Remove(key) : current.SetItem(key, parser.ParseFrom(value));

    /// <summary>The revision is the store's own; it is not kept in the value.</summary>
    private static Object Stamped(Object found, long revision)
    {
        found.Metadata.Revision = revision;
        return found;
    }
}
