using System.Text;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;
using Prometheus;

namespace Microkernel.Api.Metrics;

/// <summary>What a scrape of this node gets: the core's metrics, then those of its drivers.</summary>
internal sealed class MetricsPage(ScrapedStatus status, MeterMetrics metrics, DriverMetricsReader drivers)
{
    private const string EndOfOpenMetrics = "# EOF\n";

    public async Task AnswerAsync(HttpContext context)
    {
        var format = Format(context.Request.Headers.Accept);
        context.Response.ContentType = format == ExpositionFormat.OpenMetricsText
            ? PrometheusConstants.OpenMetricsContentTypeWithVersionAndEncoding
            : PrometheusConstants.TextContentTypeWithVersionAndEncoding;
        if (HttpMethods.IsHead(context.Request.Method))
        {
            return;
        }

        var page = await WriteAsync(format, context.RequestAborted);
        context.Response.ContentLength = page.Length;
        await page.CopyToAsync(context.Response.Body, context.RequestAborted);
    }

    private async Task<Stream> WriteAsync(ExpositionFormat format, CancellationToken ct)
    {
        // Drivers answer while the core looks at itself.
        var measured = drivers.ReadAsync(ct);
        await status.RenewAsync();
        var page = new MemoryStream();
        await metrics.Registry.CollectAndExportAsTextAsync(page, format, ct);
        var text = DriverMetricText.Write(await measured, metrics.Names(), format);
        if (format == ExpositionFormat.OpenMetricsText)
        {
            page.SetLength(page.Length - EndOfOpenMetrics.Length);
            text += EndOfOpenMetrics;
        }
        page.Position = page.Length;
        page.Write(Encoding.UTF8.GetBytes(text));
        page.Position = 0;
        return page;
    }

    /// <summary>
    /// OpenMetrics is for those who take nothing else. Prometheus takes both, and it would get <c>le="1.0"</c> in place
    /// of <c>le="1"</c>: other series than those that it has, and than those of a node of another version.
    /// </summary>
    private static ExpositionFormat Format(StringValues accept) =>
        MediaTypeHeaderValue.TryParseList(accept.ToArray()!, out var types) &&
        types.Any(type => type.MediaType == PrometheusConstants.OpenMetricsContentType) &&
        !types.Any(type => type.MediaType == PrometheusConstants.TextContentType)
            ? ExpositionFormat.OpenMetricsText
            : ExpositionFormat.PrometheusText;
}
