#include "app/common/printable_output.h"

#include "engine/describe/printable.h"

#include <bit>
#include <utility>

namespace lightcone {

namespace {

/// Returns how many bytes at the end of the text cannot be interpreted until more text arrives: an
/// incomplete UTF-8 sequence, or a '\r' that a '\n' may follow.
std::size_t openEndOf(std::string_view text)
{
    for (std::size_t back = 1; back <= 3 && back <= text.size(); ++back) {
        const auto length = static_cast<std::size_t>(
            std::countl_one(static_cast<unsigned char>(text[text.size() - back])));
        if (length != 1) { // not a continuation byte
            return length > back ? back : text.ends_with('\r') ? 1 : 0;
        }
    }
    return 0;
}

} // namespace

PrintableOutput::PrintableOutput(std::ostream& stream, const PasswordRedactor& passwords)
    : m_stream(stream)
    , m_passwords(passwords)
    , m_target(stream.rdbuf(this))
{
}

PrintableOutput::~PrintableOutput()
{
    writeFiltered(m_incomplete);
    m_stream.rdbuf(m_target);
}

void PrintableOutput::writeControlSequence(std::ostream& stream, std::string_view sequence)
{
    const auto* filter = dynamic_cast<PrintableOutput*>(stream.rdbuf());
    (filter != nullptr ? filter->m_target : stream.rdbuf())
        ->sputn(sequence.data(), std::ssize(sequence));
    stream.flush();
}

bool PrintableOutput::writeFiltered(std::string_view text)
{
    const auto shown = m_passwords.empty() ? describe::printable(text)
                                           : describe::printable(m_passwords.redact(text));
    return m_target->sputn(shown.data(), std::ssize(shown)) == std::ssize(shown);
}

std::streamsize PrintableOutput::xsputn(const char* bytes, std::streamsize count)
{
    std::string_view text(bytes, static_cast<std::size_t>(count));
    std::string joined;
    if (!m_incomplete.empty()) {
        joined = std::exchange(m_incomplete, {}).append(text);
        text = joined;
    }
    if (const auto open = openEndOf(text); open != 0) {
        m_incomplete = text.substr(text.size() - open);
        text.remove_suffix(open);
    }
    return writeFiltered(text) ? count : 0;
}

PrintableOutput::int_type PrintableOutput::overflow(int_type next)
{
    const char byte = traits_type::to_char_type(next);
    const bool done = traits_type::eq_int_type(next, traits_type::eof()) || xsputn(&byte, 1) == 1;
    return done ? traits_type::not_eof(next) : traits_type::eof();
}

int PrintableOutput::sync()
{
    return m_target->pubsync();
}

} // namespace lightcone
