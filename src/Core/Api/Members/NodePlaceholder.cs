using System.Text.RegularExpressions;
using Etcdserverpb;
using Microkernel.Api.Objects;
using Microkernel.Kernel.Membership;
using Microkernel.Kernel.State;
using Microkernel.Model;
using Microkernel.Model.Validation;
using Microkernel.Security.Certificates;
using Microkernel.V1;
using Object = Microkernel.V1.Object;

namespace Microkernel.Api.Members;

/// <summary>
/// A placeholder for a Node without a machine: it has no member id, and all that refers to it stays for the host that
/// joins under its name. Pure.
/// </summary>
/// <param name="Name">The name that this host joins under.</param>
/// <param name="Writes">What makes it so.</param>
/// <param name="Answer">What the operator is told.</param>
internal sealed record NodePlaceholder(string Name, IReadOnlyList<RequestOp> Writes, ReplaceNodeResponse Answer)
{
    /// <param name="snapshot">The store.</param>
    /// <param name="node">The node.</param>
    /// <param name="newName">Empty where another machine takes its place.</param>
    /// <param name="time">The clock.</param>
    /// <exception cref="Grpc.Core.RpcException">There is no such node, or it cannot have the new name.</exception>
    public static NodePlaceholder Of(ClusterSnapshot snapshot, string node, string newName, TimeProvider time)
    {
        var old = snapshot.Find(Object.SpecOneofCase.Node, node)
            ?? throw CallErrors.NotFound($"there is no node {node}");
        var answer = new ReplaceNodeResponse { Witness = old.Node.EffectiveRole() == NodeRole.Witness };
        if (newName.Length > 0)
        {
            return Renamed(snapshot, old, newName, answer, time);
        }

        var next = old.Clone();
        next.Node.Id = 0;
        next.Node.Leave = false;
        next.Node.Standby = false;
        return new NodePlaceholder(node, [
            .. ObjectWrites.Of([(old, next)]),
            .. RingAddressAllocator.WithoutMember(snapshot, node)
                .Select(ring => Tables.Objects.Put(ObjectCodec.Key(ring), ring)),
            Tables.Members.Put(node, NewNode.Record(
                "its new machine has yet to join", time, snapshot.Members.GetValueOrDefault(node))),
        ], answer);
    }

    private static NodePlaceholder Renamed(
        ClusterSnapshot snapshot, Object old, string name, ReplaceNodeResponse answer, TimeProvider time)
    {
        var node = old.Name();
        if (!CertificateSubject.IsName(name) || !ObjectNames.IsValid(name))
        {
            throw CallErrors.Invalid("new_name", name, "letters, digits, dots, dashes, at most 63");
        }

        if (snapshot.Find(Object.SpecOneofCase.Node, name) is not null)
        {
            throw CallErrors.Invalid("new_name", name, "a name that no node has");
        }

        var renaming = Renaming.OfNode([.. snapshot.Objects.Values], old, name, snapshot.Agents);
        var spec = renaming.Changes.Single(change => change.Old == old).New.Node;
        spec.Id = 0;
        spec.Leave = false;

        answer.Changed.Add(renaming.Changes.Where(change => change.Old != old).Select(change => change.New.Title()));
        answer.Warnings.Add(renaming.Changes.Where(change => change.New.Resource is not null).Select(change =>
            $"{change.New.Title()}: its parameters on.{node}.* change, so it is restarted where it runs, unless its agent can reload them"));
        answer.Warnings.Add(renaming.Objects.SelectMany(found => Mentions(found, node)));
        return new NodePlaceholder(name, [
            .. ObjectWrites.Of(renaming.Changes),
            .. snapshot.Attributes.Where(pair => pair.Key.Node == node && pair.Value.Lasting)
                .Select(pair => Tables.Attributes.Put(new(name, pair.Key.Name), pair.Value)),
            .. snapshot.Moves.Where(move => move.Value.To == node)
                .Select(move => Tables.Moves.Delete(move.Key)),
            Tables.Members.Delete(node),
            Tables.Members.Put(name, NewNode.Record(
                $"it was {node}, and has yet to join under its new name", time,
                snapshot.Members.GetValueOrDefault(node))),
        ], answer);
    }

    /// <summary>
    /// Only an agent knows whether such a word is a node, as in pgsql's node_list, or a host's name that stays.
    /// </summary>
    private static IEnumerable<string> Mentions(Object found, string node) =>
        from parameter in found.Resource?.Parameters ?? found.FenceDevice?.Parameters ?? []
        where Regex.IsMatch(parameter.Value, $@"(?<![\w-]){Regex.Escape(node)}(?![\w-])", RegexOptions.IgnoreCase)
        select $"{found.Title()}: parameter {parameter.Key} has {node} in it, and is not changed";
}
