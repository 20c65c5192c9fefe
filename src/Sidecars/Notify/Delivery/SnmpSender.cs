using System.Formats.Asn1;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Microkernel.Model;
using Microkernel.V1;

namespace Microkernel.Notify.Delivery;

/// <summary>
/// Sends a message as an SNMPv2c trap or inform (RFC 3416), with the objects of PACEMAKER-MIB, which receivers know
/// already.
/// </summary>
internal static class SnmpSender
{
    private const string SysUpTime = "1.3.6.1.2.1.1.3.0", TrapOid = "1.3.6.1.6.3.1.1.4.1.0";
    private const string Trap = "1.3.6.1.4.1.32723.2.1", Objects = "1.3.6.1.4.1.32723.1.";
    private const int Version2c = 1, ResponsePdu = 2, InformPdu = 6, TrapPdu = 7, TimeTicks = 3;

    private static readonly TimeSpan ConfirmationTimeout = TimeSpan.FromSeconds(5);

    public static async Task<DeliveryResult> SendAsync(
        SnmpAlert alert, IDictionary<string, string> secrets, Notification message, TimeProvider time,
        CancellationToken ct)
    {
        var server = HostAndPort.Parse(alert.Server)
            ?? throw new FormatException($"server: expected {HostAndPort.Expected}");
        var address = (await Dns.GetHostAddressesAsync(server.Host, ct)).OrderBy(found => found.AddressFamily).First();
        using var socket = new UdpClient(address.AddressFamily);
        socket.Connect(address, server.Port ?? 162);
        var id = RandomNumberGenerator.GetInt32(int.MaxValue);
        await socket.SendAsync(Encode(
            secrets.TryGetValue("community", out var community) ? community : "public", alert.Inform, id, message), ct);
        if (!alert.Inform)
        {
            return DeliveryResult.Delivered($"sent to {alert.Server}; a trap is not confirmed");
        }

        try
        {
            while (!IsResponse(
                (await socket.ReceiveAsync(ct).AsTask().WaitAsync(ConfirmationTimeout, time, ct)).Buffer, id)) { }
            return DeliveryResult.Delivered($"{alert.Server} confirmed it");
        }
        catch (TimeoutException)
        {
            return DeliveryResult.Failed(
                $"{alert.Server} does not confirm it: it is not reached, or takes another community");
        }
    }

    private static byte[] Encode(string community, bool inform, int id, Notification message)
    {
        var writer = new AsnWriter(AsnEncodingRules.BER);
        using (writer.PushSequence())
        {
            writer.WriteInteger(Version2c);
            writer.WriteOctetString(Encoding.UTF8.GetBytes(community));
            using (writer.PushSequence(Pdu(inform ? InformPdu : TrapPdu)))
            {
                // The request's id, and neither an error nor its index.
                foreach (var number in (int[])[id, 0, 0])
                {
                    writer.WriteInteger(number);
                }

                using (writer.PushSequence())
                {
                    WriteVariables(writer, message);
                }
            }
        }
        return writer.Encode();
    }

    private static void WriteVariables(AsnWriter writer, Notification message)
    {
        Variable(SysUpTime, () => writer.WriteInteger(
            (uint)(Environment.TickCount64 / 10), new Asn1Tag(TagClass.Application, TimeTicks)));
        Variable(TrapOid, () => writer.WriteObjectIdentifier(Trap));
        Text(1, 64, message.About is { Kind: "Node" } node ? node.Name : message.Node);
        Text(2, 256, message.About is { Kind: "Resource" } resource ? resource.Name : "n/a");
        Text(3, 64, message.Code);
        Text(4, 256, message.Summary);
        Variable(Objects + 5, () => writer.WriteInteger(
            message.State != NotificationState.Open ? 0 : message.Severity == Severity.Critical ? 2 : 1));
        // Rules for Pacemaker's traps raise an alarm where the return code differs from its target.
        Variable(Objects + 6, () => writer.WriteInteger(message.State == NotificationState.Open ? 1 : 0));
        Variable(Objects + 7, () => writer.WriteInteger(0));
        Text(8, 256, "n/a");
        Text(9, 256, "n/a");

        void Text(int number, int bytesMax, string text)
        {
            var bytes = new byte[bytesMax];
            System.Text.Unicode.Utf8.FromUtf16(text, bytes, out _, out var length);
            Variable(Objects + number, () => writer.WriteOctetString(bytes.AsSpan(0, length)));
        }

        void Variable(string name, Action writeValue)
        {
            using (writer.PushSequence())
            {
                writer.WriteObjectIdentifier(name);
                writeValue();
            }
        }
    }

    private static bool IsResponse(byte[] packet, int id)
    {
        var reader = new AsnReader(packet, AsnEncodingRules.BER).ReadSequence();
        reader.ReadInteger();
        reader.ReadOctetString();
        return reader.PeekTag() == Pdu(ResponsePdu) && reader.ReadSequence(Pdu(ResponsePdu)).ReadInteger() == id;
    }

    private static Asn1Tag Pdu(int type) => new(TagClass.ContextSpecific, type, isConstructed: true);
}
