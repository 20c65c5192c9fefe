using System.Text;

namespace Microkernel.Drivers.Ocf;

/// <summary>
/// The units that the cluster is in charge of, as a list that outlasts this driver and the boot. Such a unit does not
/// start while nobody answers for it. At a boot, the package's generator makes it wait for a mark, whose path is the
/// content of its file in the list. A unit and its parts share the mark that is named after the unit, their owner.
/// </summary>
/// <param name="folder">The list.</param>
/// <param name="membership">A file without which the host does not take part, so that the list does not count.</param>
/// <param name="marks">A folder that is emptied when the host boots.</param>
internal sealed class GuardedUnits(string folder, string membership, string marks)
{
    /// <summary>The same as <see cref="Holds"/> for a shell, with the unit in $1.</summary>
    public string HoldsInShell => $"[ -e '{membership}' ] && [ -e '{folder}'/\"$1\" ]";

    public IEnumerable<string> Owners => Entries.Select(OwnerOf).Distinct();

    private IEnumerable<FileInfo> Entries => Directory.Exists(folder) ? new DirectoryInfo(folder).GetFiles() : [];

    public bool Has(string unit) => File.Exists(Path.Combine(folder, unit));

    /// <summary>Whether a unit must not start if nobody answers for it.</summary>
    public bool Holds(string unit) => File.Exists(membership) && Has(unit);

    public bool IsReleased(string owner) => File.Exists(Path.Combine(marks, owner));

    /// <summary>Ends the wait of a unit and its parts for this boot.</summary>
    public void Release(string owner)
    {
        Directory.CreateDirectory(marks);
        File.WriteAllText(Path.Combine(marks, owner), "");
    }

    /// <summary>Lists a unit and its parts. They wait only from the next boot on.</summary>
    public void Add(string owner, IEnumerable<string> units)
    {
        if (!File.Exists(membership))
        {
            return;
        }

        Release(owner);
        Directory.CreateDirectory(folder);
        foreach (var unit in units.Where(unit => !Has(unit)))
        {
            // A power cut is the usual reason for the next boot.
            using var entry = new FileStream(Path.Combine(folder, unit), FileMode.Create);
            entry.Write(Encoding.UTF8.GetBytes(Path.Combine(marks, owner)));
            entry.Flush(flushToDisk: true);
        }
    }

    public void Remove(string owner)
    {
        Release(owner);
        foreach (var entry in Entries.Where(entry => OwnerOf(entry) == owner))
        {
            entry.Delete();
        }
    }

    private static string OwnerOf(FileInfo entry) =>
        entry.Length == 0 ? entry.Name : Path.GetFileName(File.ReadAllText(entry.FullName));
}
