#include "engine/scenario/parser/reading/lasting.h"

#include <algorithm>

namespace lightcone::scenario::parser {

std::string withoutFaultDuration(std::string_view text, Line line)
{
    line.length.reset();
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
