#include "engine/describe/csv.h"

namespace lightcone::describe {

namespace {

bool isNumber(std::string_view text)
{
    const auto digits = text.substr(text.find_first_not_of("+-") == 1 ? 1 : 0);
    return digits.find_first_of("0123456789") == 0
        && digits.find_first_not_of("0123456789.eE+-") == std::string_view::npos;
}

/// Returns true if a spreadsheet would evaluate the text as a formula. Spreadsheets ignore leading
/// whitespace.
bool looksLikeFormula(std::string_view text)
{
    const auto first = text.find_first_not_of(" \t\r\n");
    return first != std::string_view::npos
        && std::string_view("=+-@").find(text[first]) != std::string_view::npos && !isNumber(text);
}

} // namespace

std::string csvField(std::string_view text)
{
    const std::string_view mark = looksLikeFormula(text) ? "'" : "";
    if (text.find_first_of(",\"\r\n") == std::string_view::npos) {
        return std::string(mark) + std::string(text);
    }
    auto quoted = "\"" + std::string(mark);
    for (const char c : text) {
        quoted += c;
        if (c == '"') {
            quoted += '"';
        }
    }
    return quoted + "\"";
}

} // namespace lightcone::describe
