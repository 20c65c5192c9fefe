using Google.Protobuf;
using Microkernel.Node.V1;

namespace Microkernel.Kernel.State;

/// <summary>Recognizes, without parsing it, a record that says only that a resource is stopped.</summary>
internal static class PlainRecord
{
    public static bool Is(ByteString record)
    {
        var isStopped = false;
        using var fields = record.CreateCodedInput();
        while (!fields.IsAtEnd)
        {
            switch (WireFormat.GetTagFieldNumber(fields.ReadTag()))
            {
                case ResourceRecord.StateFieldNumber:
                    isStopped = fields.ReadEnum() == (int)RecordedState.Stopped;
                    break;
                case ResourceRecord.PendingFieldNumber or ResourceRecord.UnfinishedFieldNumber
                    or ResourceRecord.ExpectedFromFieldNumber or ResourceRecord.LastFailureFieldNumber
                    or ResourceRecord.LeftAtFieldNumber or ResourceRecord.FencedForStopFieldNumber
                    or ResourceRecord.KeptFieldNumber or ResourceRecord.FailedStartRevisionFieldNumber
                    or ResourceRecord.FailedAsPrimaryFieldNumber:
                    return false;
                default:
                    fields.SkipLastField();
                    break;
            }
        }

        return isStopped;
    }
}
