#include "engine/scenario/parser/reading/line_replacement.h"

#include <algorithm>

namespace lightcone::scenario::parser {

std::string withLineReplaced(std::string_view text, const Line& line)
{
    std::string changed;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const auto end = std::min(text.find('\n'), text.size());
        if (number == line.position.line) {
            changed += toText(line);
        } else if (number < line.position.line || number > line.lastLine) {
            changed += text.substr(0, end);
        }
        changed += '\n';
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return changed;
}

} // namespace lightcone::scenario::parser
