using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace Microkernel.Scheduling.Tests.Conformance;

/// <summary>Asks Pacemaker's crm_simulate. Its answers are kept in the folder CRM_SIMULATE_CACHE, if one is named.
/// </summary>
internal static partial class CrmSimulate
{
    private const string Program = "/usr/sbin/crm_simulate";

    // Some of what it plays it does not record, as new digests: then it would continue forever.
    private const int TransitionsMax = 5;

    public static void SkipUnlessInstalled() =>
        Assert.SkipUnless(File.Exists(Program), "crm_simulate (package pacemaker-cli-utils) is not installed");

    /// <summary>Plays transitions until one does nothing; returns each with the CIB that it was planned from.</summary>
    public static List<(string Cib, PacemakerSummary Summary)> Play(string cib, DateTimeOffset time)
    {
        var cache = Environment.GetEnvironmentVariable("CRM_SIMULATE_CACHE") is { Length: > 0 } named ? named : null;
        var folder = cache is null ? Directory.CreateTempSubdirectory("crm") : Directory.CreateDirectory(cache);
        var transitions = new List<(string Cib, PacemakerSummary Summary)>();
        try
        {
            do
            {
                var (output, after) = Run(cib, time.ToString("u", CultureInfo.InvariantCulture), folder.FullName);
                transitions.Add((cib, PacemakerSummary.Read(output, cib)));
                cib = PendingOperation().Replace(after, "");
            }
            while (transitions[^1].Summary.Actions.Count > 0 && transitions.Count < TransitionsMax);
            return transitions;
        }
        finally
        {
            if (cache is null)
            {
                folder.Delete(recursive: true);
            }
        }
    }

    private static (string Output, string After) Run(string cib, string time, string folder)
    {
        var key =
            Path.Combine(folder, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{time}\n{cib}"))));
        if (!File.Exists($"{key}.txt"))
        {
            File.WriteAllText($"{key}.in", cib);
            var ended = Subprocess.Run(Program, "-S", "-x", $"{key}.in", "-O", $"{key}.xml", "-t", time);
            File.Delete($"{key}.in");

            // Where it cannot finish a transition it fails, but still saves how far it came.
            Assert.True(File.Exists($"{key}.xml"), $"crm_simulate failed:\n{ended.Output}{ended.Error}");
            File.WriteAllText($"{key}.txt", ended.Output);
        }

        return (File.ReadAllText($"{key}.txt"), File.ReadAllText($"{key}.xml"));
    }

    // It would take these for pending ever after, also once it has stopped their resources.
    [GeneratedRegex("""<lrm_rsc_op [^>]*op-status="-1"[^>]*/>""")]
    private static partial Regex PendingOperation();
}
