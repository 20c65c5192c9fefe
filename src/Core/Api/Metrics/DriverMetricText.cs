using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Microkernel.Driver.V1;
using Prometheus;

namespace Microkernel.Api.Metrics;

/// <summary>
/// Writes what drivers measure, with the label <c>driver</c>. They count by themselves: prometheus-net cannot take over
/// their histograms. What would make a reader refuse the whole page is left out.
/// </summary>
internal sealed partial class DriverMetricText(ExpositionFormat format)
{
    private const string Total = "_total";

    private readonly StringBuilder _text = new();

    /// <summary>Writes the metrics of all drivers.</summary>
    /// <param name="measured">What each driver measures.</param>
    /// <param name="taken">Names that the page has already.</param>
    /// <param name="format">Format of the page.</param>
    public static string Write(IReadOnlyList<DriverSamples> measured, MetricNames taken, ExpositionFormat format)
    {
        var page = new DriverMetricText(format);
        var families = measured.SelectMany(driver => driver.Metrics.Select(metric => (driver.Driver, Metric: metric)))
            .Where(found => IsValid(found.Metric))
            .GroupBy(found => found.Metric.Name).OrderBy(family => family.Key, StringComparer.Ordinal);
        foreach (var family in families)
        {
            var first = family.First().Metric;
            if (!taken.TryTake(first.Name, first.Type))
            {
                continue;
            }

            page.WriteHead(first);
            var written = new HashSet<string>(StringComparer.Ordinal);
            // Drivers that disagree on the type of a name cannot both be right: the first is taken.
            foreach (var (driver, metric) in family.Where(found => found.Metric.Type == first.Type))
            {
                foreach (var sample in metric.Samples.Take(InstrumentMetric.SeriesMax))
                {
                    var labels = Labels(driver, sample.Labels);
                    if (written.Add(labels))
                    {
                        page.WriteSample(metric.Name, labels, sample);
                    }
                }
            }
        }
        return page._text.ToString();
    }

    private static bool IsValid(Metric metric) =>
        Name().IsMatch(metric.Name) && metric.Type != MetricType.Unspecified &&
        metric.Samples.All(sample => sample.Labels.Keys.All(label => Label().IsMatch(label) && label != "le") &&
            (metric.Type == MetricType.Histogram) == (sample.Histogram is not null));

    private void WriteHead(Metric metric)
    {
        var name = metric.Name;
        var type = metric.Type.ToString().ToLowerInvariant();
        var help = metric.Help.Replace(@"\", @"\\", StringComparison.Ordinal)
            .Replace("\n", @"\n", StringComparison.Ordinal);
        if (format == ExpositionFormat.OpenMetricsText)
        {
            help = help.Replace("\"", "\\\"", StringComparison.Ordinal);
            if (name.EndsWith(Total, StringComparison.Ordinal) && metric.Type == MetricType.Counter)
            {
                name = name[..^Total.Length];
            }
            else if (metric.Type == MetricType.Counter)
            {
                type = "unknown";
            }
        }
        _text.Append(CultureInfo.InvariantCulture, $"# HELP {name} {help}\n# TYPE {name} {type}\n");
    }

    private void WriteSample(string name, string labels, MetricSample sample)
    {
        if (sample.Histogram is not { } histogram)
        {
            Write(name, labels, sample.Value);
            return;
        }
        var below = double.NegativeInfinity;
        foreach (var bucket in histogram.Buckets.Where(bucket => double.IsFinite(bucket.UpperBound)))
        {
            if (bucket.UpperBound <= below)
            {
                continue;
            }

            below = bucket.UpperBound;
            Write(name + "_bucket", $"{labels},le=\"{Bound(below)}\"", bucket.CumulativeCount);
        }
        Write(name + "_bucket", $"{labels},le=\"+Inf\"", histogram.Count);
        Write(name + "_sum", labels, histogram.Sum);
        Write(name + "_count", labels, histogram.Count);
    }

    private static string Labels(string driver, IEnumerable<KeyValuePair<string, string>> labels)
    {
        var all = new StringBuilder($"driver=\"{driver}\"");
        foreach (var (name, value) in labels.Where(label => label.Key != "driver").OrderBy(label => label.Key,
            StringComparer.Ordinal))
        {
            var escaped = value.Replace(@"\", @"\\", StringComparison.Ordinal)
                .Replace("\"", "\\\"", StringComparison.Ordinal).Replace("\n", @"\n", StringComparison.Ordinal);
            all.Append(CultureInfo.InvariantCulture, $",{name}=\"{escaped}\"");
        }
        return all.ToString();
    }

    private void Write(string name, string labels, double value) =>
        _text.Append(CultureInfo.InvariantCulture, $"{name}{{{labels}}} {Number(value)}\n");

    /// <summary>In OpenMetrics a bound has a decimal point.</summary>
    private string Bound(double value)
    {
        var text = Number(value);
        return format == ExpositionFormat.OpenMetricsText && text.AsSpan().IndexOfAny('.', 'E') < 0
            ? text + ".0"
            : text;
    }

    private static string Number(double value) => value switch
    {
        double.PositiveInfinity => "+Inf",
        double.NegativeInfinity => "-Inf",
        _ => value.ToString("R", CultureInfo.InvariantCulture),
    };

    [GeneratedRegex(@"^[a-zA-Z_:][a-zA-Z0-9_:]{0,199}\z")]
    private static partial Regex Name();

    [GeneratedRegex(@"^(?!__)[a-zA-Z_][a-zA-Z0-9_]{0,99}\z")]
    private static partial Regex Label();
}
