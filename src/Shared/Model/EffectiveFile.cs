using System.Text;
using System.Text.Unicode;
using Google.Protobuf;
using Microkernel.Model.Validation.Rules;
using Microkernel.V1;

namespace Microkernel.Model;

/// <summary>What a File says, defaults filled in.</summary>
public static class EffectiveFile
{
    /// <summary>Most bytes in one file.</summary>
    public const int BytesMax = Limits.FileBytes;

    /// <summary>Returns its permissions in octal.</summary>
    public static string EffectiveMode(this FileSpec file) =>
        file.Mode.Length > 0 ? file.Mode : file.Secret is null ? "0644" : "0600";

    /// <summary>Returns the content that the object itself has; none where that is in a Secret.</summary>
    public static ByteString OwnContent(this FileSpec file) =>
        file.HasText ? ByteString.CopyFromUtf8(file.Text) : file.Binary;

    /// <summary>Gives it content: as text where a manifest can have that as text, otherwise as bytes.</summary>
    public static void SetContent(this FileSpec file, ReadOnlySpan<byte> content)
    {
        if (Utf8.IsValid(content) && Encoding.UTF8.GetString(content) is var text && FieldRules.IsPrintable(text))
        {
            file.Text = text;
        }
        else
        {
            file.Binary = ByteString.CopyFrom(content);
        }
    }
}
