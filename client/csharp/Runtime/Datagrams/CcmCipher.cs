using System;
using System.Security.Cryptography;

namespace Muster
{
    /// <summary>
    /// AES in the mode CCM of RFC 3610, with a nonce of 13 bytes. Mono has only the block cipher. A packet is a header
    /// of at most 14 bytes, which stays readable, then the text, then the tag.
    /// </summary>
    internal sealed class CcmCipher : IDisposable
    {
        internal const int NonceBytes = 13;

        private const int BlockBytes = 16;
        private const int HasHeader = 0x40;
        /// <summary>The flag for lengths and counters of two bytes.</summary>
        private const int TwoBytes = 1;

        private readonly byte[] _block = new byte[BlockBytes];
        private readonly byte[] _mac = new byte[BlockBytes];
        private readonly byte[] _pad = new byte[BlockBytes];
        private readonly ICryptoTransform _aes;
        private readonly int _tagBytes;

        internal CcmCipher(byte[] key, int tagBytes)
        {
            using var aes = Aes.Create();
            (aes.Mode, aes.Padding, aes.Key) = (CipherMode.ECB, PaddingMode.None, key);
            (_aes, _tagBytes) = (aes.CreateEncryptor(), tagBytes);
        }

        /// <summary>Encrypts the text in place, and writes the tag into the last bytes of the packet.</summary>
        internal void Seal(ReadOnlySpan<byte> nonce, Span<byte> packet, int headerBytes)
        {
            Span<byte> text = packet[headerBytes..^_tagBytes];
            Authenticate(nonce, packet[..headerBytes], text).CopyTo(packet[^_tagBytes..]);
            ApplyKeyStream(nonce, text);
        }

        /// <summary>Decrypts the text in place. Returns false if the tag is wrong.</summary>
        internal bool Open(ReadOnlySpan<byte> nonce, Span<byte> packet, int headerBytes)
        {
            Span<byte> text = packet[headerBytes..^_tagBytes];
            ApplyKeyStream(nonce, text);
            return CryptographicOperations.FixedTimeEquals(
                Authenticate(nonce, packet[..headerBytes], text), packet[^_tagBytes..]);
        }

        public void Dispose() => _aes.Dispose();

        private Span<byte> Authenticate(ReadOnlySpan<byte> nonce, Span<byte> header, Span<byte> text)
        {
            Encrypt(HasHeader | (_tagBytes - 2) / 2 << 3 | TwoBytes, nonce, text.Length, _mac);
            _mac[1] ^= (byte)header.Length;
            Absorb(header, 2);
            for (int at = 0; at < text.Length; at += BlockBytes)
            {
                Absorb(text[at..], 0);
            }
            Encrypt(TwoBytes, nonce, 0, _pad);
            Xor(_pad, _mac);
            return _mac.AsSpan(0, _tagBytes);
        }

        private void Absorb(Span<byte> bytes, int blockOffset)
        {
            _mac.CopyTo(_block, 0);
            Xor(bytes, _block.AsSpan(blockOffset));
            _aes.TransformBlock(_block, 0, BlockBytes, _mac, 0);
        }

        private void ApplyKeyStream(ReadOnlySpan<byte> nonce, Span<byte> text)
        {
            for (int at = 0; at < text.Length; at += BlockBytes)
            {
                Encrypt(TwoBytes, nonce, at / BlockBytes + 1, _pad);
                Xor(_pad, text[at..]);
            }
        }

        private void Encrypt(int flags, ReadOnlySpan<byte> nonce, int number, byte[] result)
        {
            nonce[..NonceBytes].CopyTo(_block.AsSpan(1));
            (_block[0], _block[^2], _block[^1]) = ((byte)flags, (byte)(number >> 8), (byte)number);
            _aes.TransformBlock(_block, 0, BlockBytes, result, 0);
        }

        private static void Xor(Span<byte> from, Span<byte> to)
        {
            for (int i = 0; i < Math.Min(from.Length, to.Length); i++)
            {
                to[i] ^= from[i];
            }
        }
    }
}
