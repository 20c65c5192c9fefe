using System.Runtime.InteropServices;

namespace Microkernel.SignIn.Passwords;

/// <summary>Asks the host's PAM whether a password is right and its account may be used now (pam(3)).</summary>
internal static unsafe partial class Pam
{
    /// <summary>Name of its file in /etc/pam.d.</summary>
    private const string Service = "microkernel-signin";

    private const string Library = "libpam.so.0";

    // <security/_pam_types.h>.
    private const int Success = 0, DirectoryUnavailable = 9, NewPasswordRequired = 12, ConversationError = 19;
    private const int ItemUser = 2, ItemRemoteHost = 4, ItemFailDelay = 10;
    private const int PromptHidden = 1, PromptVisible = 2;
    private const int DisallowEmptyPassword = 1;

    /// <summary>Returns why PAM refuses; null when it accepts. Without a password it checks only the account.</summary>
    public static Failure? Authenticate(string name, string? password, string origin)
    {
        var (secret, host) = (Marshal.StringToCoTaskMemUTF8(password ?? ""), Marshal.StringToCoTaskMemUTF8(origin));
        var conversation = new Conversation(
            (nint)(delegate* unmanaged<int, Message**, Response**, nint, int>)&Answer, secret);
        var status = Start(Service, name, &conversation, out var handle);
        try
        {
            if (status == Success)
            {
                status = SetItem(handle, ItemRemoteHost, host);
            }

            // The caller delays all refusals alike.
            if (status == Success)
            {
                status = SetItem(handle, ItemFailDelay, (nint)(delegate* unmanaged<int, uint, nint, void>)&SkipDelay);
            }

            if (status == Success && password is not null)
            {
                status = CheckPassword(handle, DisallowEmptyPassword);
            }

            if (status != Success)
            {
                return new Failure(TextOf(handle, status), status);
            }

            status = CheckAccount(handle, DisallowEmptyPassword);
            if (status != Success)
            {
                return new Failure(TextOf(handle, status), status);
            }

            // The role is that of the account that was asked for.
            return GetItem(handle, ItemUser, out var user) == Success && Marshal.PtrToStringUTF8(user) == name
                ? null
                : new Failure("a module has changed the name of the account");
        }
        finally
        {
            if (handle != 0)
            {
                _ = End(handle, status);
            }

            Marshal.ZeroFreeCoTaskMemUTF8(secret);
            Marshal.FreeCoTaskMem(host);
        }
    }

    private static string TextOf(nint handle, int status) => Marshal.PtrToStringUTF8(ErrorText(handle, status)) ?? "";

    /// <summary>
    /// Gives the password to each module that asks for something hidden; PAM frees the answers (pam_conv(3)).
    /// </summary>
    [UnmanagedCallersOnly]
    private static int Answer(int count, Message** messages, Response** responses, nint password)
    {
        for (var index = 0; index < count; index++)
        {
            if (messages[index]->Style == PromptVisible)
            {
                return ConversationError;
            }
        }

        *responses = (Response*)NativeMemory.AllocZeroed((nuint)count, (nuint)sizeof(Response));
        for (var index = 0; index < count; index++)
        {
            if (messages[index]->Style == PromptHidden)
            {
                (*responses)[index] = new Response(Duplicate(password), 0);
            }
        }

        return Success;
    }

    [UnmanagedCallersOnly]
    private static void SkipDelay(int status, uint microseconds, nint data)
    {
    }

    [LibraryImport(Library, EntryPoint = "pam_start", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Start(string service, string user, Conversation* conversation, out nint handle);

    [LibraryImport(Library, EntryPoint = "pam_set_item")]
    private static partial int SetItem(nint handle, int item, nint value);

    [LibraryImport(Library, EntryPoint = "pam_get_item")]
    private static partial int GetItem(nint handle, int item, out nint value);

    [LibraryImport(Library, EntryPoint = "pam_authenticate")]
    private static partial int CheckPassword(nint handle, int flags);

    [LibraryImport(Library, EntryPoint = "pam_acct_mgmt")]
    private static partial int CheckAccount(nint handle, int flags);

    [LibraryImport(Library, EntryPoint = "pam_strerror")]
    private static partial nint ErrorText(nint handle, int status);

    [LibraryImport(Library, EntryPoint = "pam_end")]
    private static partial int End(nint handle, int status);

    [LibraryImport("libc", EntryPoint = "strdup")]
    private static partial nint Duplicate(nint text);

    /// <summary>Why PAM refuses.</summary>
    /// <param name="Text">In its own words.</param>
    /// <param name="Status">Its code.</param>
    public sealed record Failure(string Text, int Status = Success)
    {
        /// <summary>Whether the password is right, and has to be changed.</summary>
        public bool IsExpired => Status == NewPasswordRequired;

        /// <summary>Whether a module could not reach its directory.</summary>
        public bool IsUnavailable => Status == DirectoryUnavailable;
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Conversation(nint Function, nint Data);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Message(int Style, nint Text);

    [StructLayout(LayoutKind.Sequential)]
    private readonly record struct Response(nint Text, int Code);
}
