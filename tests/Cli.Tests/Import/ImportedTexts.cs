using System.Text;
using Microkernel.Model;

namespace Microkernel.Import.Tests;

/// <summary>Imports texts as the files of one cluster.</summary>
internal static class ImportedTexts
{
    /// <summary>The first is a file of the host n1, and so on.</summary>
    public static ImportResult OfHosts(params string[] texts) => Import(texts, hasHosts: true);

    public static ImportResult Of(params string[] texts) => Import(texts, hasHosts: false);

    public static V1.Object Get(this ImportResult result, string name) => result.Objects.Single(o => o.Name() == name);

    public static void Reports(this ImportResult result, string text) =>
        Assert.True(result.ToText().Contains(text, StringComparison.Ordinal), $"No '{text}' in:\n{result.ToText()}");

    private static ImportResult Import(string[] texts, bool hasHosts)
    {
        var result = Importer.Import([.. texts.Select((text, at) =>
            new ImportInput($"n{at + 1}/file", $"n{at + 1}/file", Encoding.UTF8.GetBytes(text))
            {
                Host = hasHosts ? $"n{at + 1}" : null,
            })]);
        Assert.True(result.Succeeded, result.ToText());
        return result;
    }
}
