#include "engine/session/saving/typed_text.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>

namespace lightcone::session {
namespace {

/// The escape prefix for a byte, which is followed by two hexadecimal digits. Escaping is needed
/// because a scenario must not contain control characters, even in comments.
constexpr std::string_view typedByteEscape = "\\x";

void appendUnescaped(std::string_view line, std::string& typed)
{
    constexpr auto length = typedByteEscape.size() + 2;
    while (!line.empty()) {
        unsigned byte = 0;
        const bool isEscape = line.starts_with(typedByteEscape) && line.size() >= length
            && std::from_chars(&line[typedByteEscape.size()], line.data() + length, byte, 16).ptr
                == line.data() + length;
        typed += isEscape ? static_cast<char>(byte) : line.front();
        line.remove_prefix(isEscape ? length : 1);
    }
}

} // namespace

std::string withTypedText(std::string scenario, std::string_view typed)
{
    if (typed.empty()) {
        return scenario;
    }
    scenario += typedTextPrefix;
    for (; !typed.empty(); typed.remove_prefix(1)) {
        const auto byte = static_cast<unsigned char>(typed.front());
        if (byte == '\n') {
            scenario.append("\n").append(typedTextPrefix);
        } else if (byte < ' ' || byte == 0x7F || typed.starts_with(typedByteEscape)) {
            scenario += fmt::format("{}{:02x}", typedByteEscape, byte);
        } else {
            scenario += typed.front();
        }
    }
    return scenario + "\n";
}

std::string readTypedText(std::string_view scenario)
{
    std::string typed;
    while (!scenario.empty()) {
        auto line = scenario.substr(0, scenario.find('\n'));
        scenario.remove_prefix(std::min(line.size() + 1, scenario.size()));
        if (line.starts_with(typedTextPrefix)) {
            line.remove_prefix(typedTextPrefix.size());
            appendUnescaped(line.substr(0, line.find('\r')), typed);
            typed += '\n';
        }
    }
    if (!typed.empty()) {
        typed.pop_back();
    }
    return typed;
}

} // namespace lightcone::session
