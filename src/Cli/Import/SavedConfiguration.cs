using Microkernel.Import.Cib;
using Microkernel.Import.Files;
using Microkernel.Import.Sources;

namespace Microkernel.Import;

/// <summary>The configuration of a saved state as it counted there, read by what imports it too.</summary>
/// <param name="Objects">The objects, in the order of the file, with Pacemaker's own facts as annotations: properties
/// of the cluster; <c>id</c>, <c>type</c> and <c>score</c> of nodes. Meta attributes of resources are labels.</param>
/// <param name="Names">Ids that stand for objects of other names: of clones, tags and templates.</param>
/// <param name="Tickets">Resources that run only where a ticket is granted.</param>
/// <param name="Bundles">Ids of bundles, which no object stands for.</param>
public sealed record SavedConfiguration(
    IReadOnlyList<V1.Object> Objects,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Names,
    IReadOnlyList<SavedTicket> Tickets,
    IReadOnlyList<string> Bundles)
{
    /// <summary>Reads the configuration of a CIB.</summary>
    /// <param name="cib">The CIB.</param>
    /// <param name="time">When it was: rules of values are judged at that time.</param>
    /// <exception cref="FormatException">It is no CIB.</exception>
    public static SavedConfiguration Read(string cib, DateTimeOffset time)
    {
        try
        {
            var root = XmlTreeReader.Read(TextEncoding.ToUtf8(cib), "cib");
            root.File = new SourceFile("cib", "cib");
            var saved = new SavedParts(time);
            var context = new ImportContext(new ImportOptions(), saved);
            CibImporter.Import(root, context);
            return new SavedConfiguration(
                [.. context.Drafts.Select(d => d.Object)], saved.Names, saved.Tickets, saved.Bundles);
        }
        catch (DamagedSourceException e)
        {
            throw new FormatException($"Line {e.Line}: {e.Message}", e);
        }
    }
}

/// <summary>A resource that needs a ticket of booth.</summary>
/// <param name="Resource">The resource or group.</param>
/// <param name="Ticket">The ticket.</param>
/// <param name="IsForPromotion">Whether it only has to be granted to promote the resource.</param>
public sealed record SavedTicket(string Resource, string Ticket, bool IsForPromotion);
