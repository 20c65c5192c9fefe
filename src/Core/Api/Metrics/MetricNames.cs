using Microkernel.Driver.V1;

namespace Microkernel.Api.Metrics;

/// <summary>Tracks the metric names used on a page: scrapers refuse the whole page if one appears twice.</summary>
internal sealed class MetricNames
{
    private const string Total = "_total";

    private readonly HashSet<string> _taken = new(StringComparer.Ordinal);

    public MetricNames(IEnumerable<(string Name, MetricType Type)> metrics)
    {
        foreach (var (name, type) in metrics)
        {
            _taken.UnionWith(Written(name, type));
        }
    }

    /// <summary>Takes the names of one more metric; false where another one has them.</summary>
    public bool TryTake(string name, MetricType type)
    {
        string[] names = Written(name, type);
        if (names.Any(_taken.Contains))
        {
            return false;
        }

        _taken.UnionWith(names);
        return true;
    }

    /// <summary>OpenMetrics calls a counter by its name without <c>_total</c>.</summary>
    private static string[] Written(string name, MetricType type) => type switch
    {
        MetricType.Histogram => [name, name + "_bucket", name + "_sum", name + "_count"],
        MetricType.Counter when name.EndsWith(Total, StringComparison.Ordinal) => [name, name[..^Total.Length]],
        _ => [name],
    };
}
