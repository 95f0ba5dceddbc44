#pragma once

#include "app/common/passwords.h"

#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>

namespace lightcone {

/// While it exists, all that is written to the stream is made printable. So no verb can pass a
/// file's control characters to a terminal, directly or through a pipe, or repeat a password.
class PrintableOutput final : public std::streambuf
{
public:
    PrintableOutput(std::ostream&, const PasswordRedactor&);
    PrintableOutput(const PrintableOutput&) = delete;
    PrintableOutput& operator=(const PrintableOutput&) = delete;
    ~PrintableOutput() override;

    /// Writes the program's own control sequence to a stream as it is.
    static void writeControlSequence(std::ostream&, std::string_view sequence);

private:
    std::streamsize xsputn(const char* bytes, std::streamsize count) override;
    int_type overflow(int_type next) override;
    int sync() override;
    bool writeFiltered(std::string_view text);

    std::ostream& m_stream;
    const PasswordRedactor& m_passwords;
    std::streambuf* m_target;
    std::string
        m_incomplete; ///< the beginning of a character or of "\r\n", which waits for its end
};

} // namespace lightcone
