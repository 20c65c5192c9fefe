using System.Buffers;
using System.IO.Pipelines;
using System.Text;
using Microkernel.Api.Security;

namespace Microkernel.Security.Tests.Tls;

public sealed class HttpsRedirectTests : IDuplexPipe
{
    private readonly Pipe _request = new(), _answer = new();

    public PipeReader Input => _request.Reader;

    public PipeWriter Output => _answer.Writer;

    [Theory]
    [InlineData("host: vapp1:7400", "307 Temporary Redirect\r\nLocation: https://vapp1:7400/\r\n")]
    [InlineData("Host: [2001:db8::1]:7400", "307 Temporary Redirect\r\nLocation: https://[2001:db8::1]:7400/\r\n")]
    [InlineData("Host: vapp1\nSet-Cookie: a=b", "400 ")]
    [InlineData("Accept: */*", "400 ")]
    public async Task PlainRequest_ThatComesInPieces_IsSentToTheSameHost(string header, string answer)
    {
        await SendAsync("GET /index.html HTTP/1.1\r\n");
        var answered = HttpsRedirect.TryAnswerAsync(this);
        await SendAsync($"{header}\r\n\r\n");

        Assert.True(await answered);
        Assert.StartsWith($"HTTP/1.1 {answer}", await ReadAsync(_answer), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("\u0016\u0003\u0001")]
    [InlineData("PRI * HTTP/2.0\r\n\r\n")]
    public async Task AnythingElse_IsLeftWholeForTls(string first)
    {
        await SendAsync(first);

        Assert.False(await HttpsRedirect.TryAnswerAsync(this));
        Assert.Equal(first, await ReadAsync(_request));
    }

    private static async Task<string> ReadAsync(Pipe pipe) =>
        Encoding.ASCII.GetString((await pipe.Reader.ReadAsync(TestContext.Current.CancellationToken)).Buffer.ToArray());

    private async Task SendAsync(string text) =>
        await _request.Writer.WriteAsync(Encoding.ASCII.GetBytes(text), TestContext.Current.CancellationToken);
}
