using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace DemoApp.Lab.Network.Faults;

/// <summary>
/// Makes Linux drop the packets that arrive for one of the lab's own sockets. Without that, the kernel still acknowledges what
/// a client sends, and the client's TCP_USER_TIMEOUT and keepalive never fire. See socket(7), SO_ATTACH_FILTER.
/// </summary>
internal static class PacketFilter
{
    private const int SolSocket = 1;
    private const int SoAttachFilter = 26;
    private const ushort BpfLoadByte = 0x30, BpfJumpIfAnySet = 0x45, BpfReturn = 0x06;
    private const uint TcpFlagsOffset = 13, Syn = 0x02, Rst = 0x04;

    /// <summary>
    /// SYN and RST pass, because a later connection may get the dead one's client port. The kernel answers its SYN with a challenge ACK,
    /// and the client's RST then ends the dead connection (RFC 5961). A filter returns how many bytes to keep, so 0 drops the packet.
    /// </summary>
    private static readonly SockFilter[] Instructions =
    [
        new(BpfLoadByte, 0, 0, TcpFlagsOffset),
        new(BpfJumpIfAnySet, JumpIfTrue: 0, JumpIfFalse: 1, Syn | Rst),
        new(BpfReturn, 0, 0, uint.MaxValue),
        new(BpfReturn, 0, 0, 0),
    ];

    /// <summary>Tests whether this process may filter TCP sockets. Newer kernels require CAP_NET_ADMIN for that.</summary>
    public static bool IsAvailable()
    {
        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        return TryAttach(socket);
    }

    public static bool TryAttach(Socket socket)
    {
        if (!OperatingSystem.IsLinux())
        {
            return false;
        }

        var instructions = GCHandle.Alloc(Instructions, GCHandleType.Pinned);
        try
        {
            var program = new SockFprog((ushort)Instructions.Length, instructions.AddrOfPinnedObject());
            socket.SetRawSocketOption(SolSocket, SoAttachFilter, MemoryMarshal.AsBytes([program]));
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
        finally
        {
            instructions.Free();
        }
    }

    private readonly record struct SockFilter(ushort Code, byte JumpIfTrue, byte JumpIfFalse, uint Constant);

    private readonly record struct SockFprog(ushort Length, nint Instructions);
}
