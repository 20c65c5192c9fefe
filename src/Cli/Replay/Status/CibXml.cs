using System.Globalization;
using System.Xml;
using System.Xml.Linq;

namespace Microkernel.Replay.Status;

/// <summary>Reads the XML of a CIB and the values in it.</summary>
internal static class CibXml
{
    private static readonly long LatestSecond = DateTimeOffset.MaxValue.AddYears(-1000).ToUnixTimeSeconds();

    /// <summary>Returns the element <c>cib</c>. Nothing outside of the text is ever fetched.</summary>
    public static XElement Parse(string text)
    {
        var settings = new XmlReaderSettings { DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null };
        using var reader = XmlReader.Create(new StringReader(text), settings);
        var root = XDocument.Load(reader).Root;
        return root?.Name.LocalName == "cib" && root.Element("configuration") is not null ? root
            : throw new FormatException("The file is no CIB: its root is not <cib> with a <configuration>.");
    }

    /// <summary>Returns an attribute's value; empty where there is none.</summary>
    public static string Text(this XElement element, string attribute) => element.Attribute(attribute)?.Value ?? "";

    public static bool IsTrue(string? value) => value?.ToUpperInvariant() is "TRUE" or "YES" or "ON" or "Y" or "1";

    public static long? Number(string? value) =>
        long.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
            ? number : null;

    /// <summary>Reads seconds since 1970; null for 0 and for what is no time.</summary>
    public static DateTimeOffset? Time(string? value) =>
        Number(value) is > 0 and var seconds && seconds < LatestSecond
            ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;
}
