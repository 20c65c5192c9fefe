namespace Microkernel.Drivers.Iscsi.Targets.Tgt;

/// <summary>A target as tgtd lists it.</summary>
/// <param name="Id">Its number within tgtd.</param>
/// <param name="Name">Its name.</param>
/// <param name="Disks">File or device behind each LUN but the controller's, 0.</param>
/// <param name="WrittenThrough">LUNs whose disk is opened so that each write is on it when it is answered.</param>
/// <param name="Admitted">Names and addresses that may log in.</param>
internal sealed record TgtListing(
    int Id, string Name, IReadOnlyDictionary<int, string> Disks, IReadOnlySet<int> WrittenThrough,
    IReadOnlyList<string> Admitted)
{
    /// <summary>Gets the accounts that are bound to it; an outgoing one is the target's own.</summary>
    public List<(string Name, bool IsOutgoing)> Accounts { get; } = [];

    /// <summary>
    /// Reads what <c>tgtadm --op show --mode target</c> writes. tgt has no other form than this one for people.
    /// </summary>
    /// <exception cref="FormatException">It is not such a list, or a part of one.</exception>
    public static IReadOnlyList<TgtListing> Parse(string text)
    {
        var targets = new List<TgtListing>();
        var (disks, through, admitted) = (new Dictionary<int, string>(), new HashSet<int>(), new List<string>());
        var (lun, inList, inAccounts) = (0, false, false);
        foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            var words = line.Trim();
            var value = words[(words.IndexOf(": ", StringComparison.Ordinal) is var colon and >= 0 ? colon + 2 : 0)..];
            if (line.StartsWith("Target ", StringComparison.Ordinal))
            {
                (disks, through, admitted) = ([], [], []);
                var id = int.Parse(line["Target ".Length..line.IndexOf(':', StringComparison.Ordinal)]);
                targets.Add(new TgtListing(id, value, disks, through, admitted));
            }
            else if (words.StartsWith("LUN: ", StringComparison.Ordinal))
            {
                lun = int.Parse(value);
            }
            else if (words.StartsWith("Backing store path: ", StringComparison.Ordinal) && lun > 0)
            {
                disks[lun] = value;
            }
            else if (words.StartsWith("Backing store flags: ", StringComparison.Ordinal) && value.Contains("sync"))
            {
                through.Add(lun);
            }
            else if (inList && line.StartsWith("        ", StringComparison.Ordinal))
            {
                admitted.Add(words);
            }
            else if (inAccounts && line.StartsWith("        ", StringComparison.Ordinal) && targets.Count > 0)
            {
                var isOutgoing = words.EndsWith(" (outgoing)", StringComparison.Ordinal);
                targets[^1].Accounts.Add((words.Split(' ')[0], isOutgoing));
            }

            inList = words == "ACL information:" || (inList && line.StartsWith("        ", StringComparison.Ordinal));
            inAccounts = words == "Account information:"
                || (inAccounts && line.StartsWith("        ", StringComparison.Ordinal));
        }
        // Each target's list ends with those that may log in; a text that ends before was cut.
        return targets.Count == 0 || text.LastIndexOf("ACL information:", StringComparison.Ordinal)
            > text.LastIndexOf("\nTarget ", StringComparison.Ordinal)
            ? targets : throw new FormatException("the list of targets ends in the middle");
    }
}
