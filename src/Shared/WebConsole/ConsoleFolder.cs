using System.Collections.Frozen;
using Microsoft.AspNetCore.Http;

namespace Microkernel.WebConsole;

/// <summary>
/// Serves the console's files to browsers. They are the package microkernel-console: where it is not installed nothing
/// is loaded, and once it is no restart is needed. All files lie in one folder, so that no path leads out of it.
/// </summary>
public sealed class ConsoleFolder(string folder)
{
    /// <summary>Where the package puts them.</summary>
    public const string Default = "/usr/share/microkernel/console";

    private const string FirstPage = "index.html", Licences = "licences.txt";

    /// <summary>
    /// Nothing but these files runs in the page, no text becomes markup, and calls go only to what is named last.
    /// </summary>
    private const string Policy =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; base-uri 'none'; " +
        "form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'; connect-src 'self'";

    private static readonly FrozenDictionary<string, string> Types = new Dictionary<string, string>
    {
        [".html"] = "text/html; charset=utf-8",
        [".js"] = "text/javascript; charset=utf-8",
        [".css"] = "text/css; charset=utf-8",
        [".svg"] = "image/svg+xml",
        [".txt"] = "text/plain; charset=utf-8",
    }.ToFrozenDictionary();

    public bool IsInstalled => Find(FirstPage) is not null;

    /// <summary>Answers a GET.</summary>
    /// <param name="context">The request.</param>
    /// <param name="otherOrigins">What the page may call besides its own origin, each after a blank.</param>
    public async Task AnswerAsync(HttpContext context, string otherOrigins = "")
    {
        var response = context.Response;
        response.Headers.ContentSecurityPolicy = Policy + otherOrigins;
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers["Referrer-Policy"] = "no-referrer";
        response.Headers["Cross-Origin-Opener-Policy"] = "same-origin";
        response.Headers["Cross-Origin-Resource-Policy"] = "same-origin";
        var name = context.Request.Path.Value is { Length: > 1 } path ? path[1..] : FirstPage;
        if (!IsName(name) || !Types.TryGetValue(Path.GetExtension(name), out var type) || Find(name) is not { } file)
        {
            response.StatusCode = StatusCodes.Status404NotFound;
            response.ContentType = "text/plain; charset=utf-8";
            await response.WriteAsync(name == FirstPage
                ? "The console is not installed on this node: its package is microkernel-console.\n"
                : "There is no such file.\n");
            return;
        }
        response.ContentType = type;
        // The names of all others change with their content.
        response.Headers.CacheControl = name is FirstPage or Licences
            ? "no-cache"
            : "public, max-age=31536000, immutable";
        response.Headers.Vary = "Accept-Encoding";
        // Each file is there as it is, and made small with Brotli.
        if (context.Request.Headers.AcceptEncoding.ToString().Contains("br", StringComparison.Ordinal) &&
            Find(name + ".br") is { } small)
        {
            (file, response.Headers.ContentEncoding) = (small, "br");
        }

        response.ContentLength = file.Length;
        await response.SendFileAsync(file.FullName, context.RequestAborted);
    }

    private FileInfo? Find(string name) =>
        new FileInfo(Path.Combine(folder, name)) is { Exists: true } file ? file : null;

    private static bool IsName(string name) =>
        name[0] != '.' && name.All(character => char.IsAsciiLetterOrDigit(character) || character is '.' or '-' or '_');
}
