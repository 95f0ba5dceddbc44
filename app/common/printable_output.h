#pragma once

#include "app/common/passwords.h"

#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>

namespace lightcone {

/// While this object exists, everything written to the stream is made printable. So no subcommand
/// can repeat a password, or pass a file's control characters to a terminal, directly or through a
/// pipe.
class PrintableOutput final : public std::streambuf
{
public:
    PrintableOutput(std::ostream&, const PasswordRedactor&);
    PrintableOutput(const PrintableOutput&) = delete;
    PrintableOutput& operator=(const PrintableOutput&) = delete;
    ~PrintableOutput() override;

    /// Writes one of the program's own control sequences to a stream, unfiltered.
    static void writeControlSequence(std::ostream&, std::string_view sequence);

private:
    std::streamsize xsputn(const char* bytes, std::streamsize count) override;
    int_type overflow(int_type next) override;
    int sync() override;
    bool writeFiltered(std::string_view text);

    std::ostream& m_stream;
    const PasswordRedactor& m_passwords;
    std::streambuf* m_target;
    std::string m_incomplete; ///< a partial character or "\r\n" that waits for its remaining bytes
};

} // namespace lightcone
