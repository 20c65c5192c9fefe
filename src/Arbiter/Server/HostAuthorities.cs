using System.Runtime.InteropServices;

namespace Microkernel.Arbiter;

/// <summary>The certificate authorities that the host trusts.</summary>
internal static partial class HostAuthorities
{
    /// <summary>
    /// The server checks no certificate, and they would take a tenth of its memory. OpenSSL reads the C library's
    /// environment.
    /// </summary>
    public static void DoNotLoad()
    {
        _ = SetVariable("SSL_CERT_FILE", "/dev/null", overwrite: 1);
        _ = SetVariable("SSL_CERT_DIR", "/dev/null", overwrite: 1);
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetVariable(string name, string value, int overwrite);
}
