#include "engine/real/logs/members/format_scanner.h"

#include <algorithm>
#include <charconv>

namespace lightcone::real::logs {

bool FormatScanner::operator()(std::string_view text, std::string_view form)
{
    std::size_t place = 0;
    for (std::size_t at = 0; at < form.size(); ++at) {
        if (form[at] != '%') {
            if (text.empty() || text.front() != form[at]) {
                return false;
            }
            text.remove_prefix(1);
            continue;
        }
        std::size_t length = 0;
        if (const char kind = form[++at]; kind == 's') {
            length = std::min(text.size(), text.find(at + 1 < form.size() ? form[at + 1] : ' '));
        } else {
            const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(),
                                                      m_numbers.at(place), kind == 'x' ? 16 : 10);
            if (error != std::errc()) {
                return false;
            }
            length = static_cast<std::size_t>(end - text.data());
        }
        m_fields.at(place++) = text.substr(0, length);
        text.remove_prefix(length);
    }
    m_rest = text;
    return true;
}

} // namespace lightcone::real::logs
