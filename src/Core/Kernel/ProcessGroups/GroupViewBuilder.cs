using Google.Protobuf;
using Microkernel.Driver.V1;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.ProcessGroups;

/// <summary>Builds the next view of a process group, and the events that lead to it. Does no I/O.</summary>
internal sealed class GroupViewBuilder(GroupRecord before)
{
    private readonly List<GroupEvent> _events = [];

    public GroupRecord Record { get; } = before.Clone();

    public IReadOnlyList<GroupEvent> Events => _events;

    /// <summary>
    /// Whether it is written even where nothing changed, so that no earlier write that is still under way can follow.
    /// </summary>
    public bool Supersedes { get; set; }

    public GroupMemberRecord? Find(string node) => Record.Members.FirstOrDefault(member => member.Node == node);

    /// <summary>The view of now, as somebody gets it who joins.</summary>
    public GroupView View => new()
    {
        Epoch = Record.Epoch,
        Members =
        {
            Record.Members.Select(member => new GroupMember { Node = member.Node, Id = member.Id, Data = member.Data }),
        },
    };

    /// <summary>
    /// Makes a node a member, or gives it other data. Who belongs to it by an earlier boot is lost first.
    /// </summary>
    public void Join(string node, string boot, ByteString data)
    {
        if (Find(node) is { } known && known.Boot != boot)
        {
            Lose(node, known.Boot);
        }

        if (Find(node) is { } member)
        {
            if (member.Data.Equals(data))
            {
                return;
            }

            member.Data = data;
            Next(_ => { });
            return;
        }
        var id = 1u;
        while (Record.Members.Any(other => other.Id == id))
        {
            id++;
        }

        var joined = new GroupMemberRecord { Node = node, Boot = boot, Id = id, Data = data };
        var place = Record.Members.TakeWhile(other => string.CompareOrdinal(other.Node, node) < 0).Count();
        Record.Members.Insert(place, joined);
        Next(view => view.Joined.Add(node));
    }

    /// <summary>Takes a node out that leaves in order.</summary>
    public void Leave(string node)
    {
        if (Find(node) is not { } member)
        {
            return;
        }

        Record.Members.Remove(member);
        Next(view => view.Left.Add(node));
    }

    /// <summary>Takes a node out whose boot is proven to have ended, or to write no more.</summary>
    public void Lose(string node, string boot)
    {
        if (Find(node) is not { } member || member.Boot != boot)
        {
            return;
        }

        Record.Members.Remove(member);
        Next(view => view.Lost.Add(node));
    }

    /// <summary>Records that a member has reached a barrier of this view.</summary>
    public void Reach(string node, string barrier)
    {
        var found = Record.Barriers.FirstOrDefault(other => other.Name == barrier);
        if (found is null)
        {
            found = new GroupBarrierRecord { Name = barrier };
            Record.Barriers.Add(found);
        }

        if (!found.Nodes.Contains(node))
        {
            found.Nodes.Add(node);
        }
    }

    /// <summary>
    /// Adds a member's message, unless it is the one that it sent last; answers the number of its event.
    /// </summary>
    public ulong Send(string node, string id, ByteString payload)
    {
        var member = Find(node)!;
        if (member.MessageId == id)
        {
            return member.MessageSequence;
        }

        Add(new GroupEvent { Message = new GroupMessage { Node = node, Payload = payload } });
        member.MessageId = id;
        member.MessageSequence = Record.Sequence;
        return Record.Sequence;
    }

    /// <summary>Whether every member has reached a barrier.</summary>
    public static bool IsPassed(GroupRecord record, string barrier) =>
        record.Barriers.FirstOrDefault(other => other.Name == barrier) is { } found &&
        record.Members.All(member => found.Nodes.Contains(member.Node));

    private void Next(Action<GroupView> change)
    {
        Record.Epoch++;
        // Who waits at one of them acts on a view that is over.
        Record.Barriers.Clear();
        var view = View;
        change(view);
        Add(new GroupEvent { View = view });
    }

    private void Add(GroupEvent added)
    {
        added.Sequence = ++Record.Sequence;
        _events.Add(added);
    }
}
