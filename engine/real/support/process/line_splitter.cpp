#include "engine/real/support/process/line_splitter.h"

#include <utility>

namespace lightcone::real::support::process {

std::optional<std::string> LineSplitter::next()
{
    const auto end = m_text.find('\n', m_searched);
    if (end == std::string::npos) {
        m_text.erase(0, m_begin);
        m_begin = 0;
        m_searched = m_text.size();
        return std::nullopt;
    }
    auto line = m_text.substr(m_begin, end - m_begin);
    m_begin = end + 1;
    m_searched = m_begin;
    if (line.ends_with('\r')) {
        line.pop_back();
    }
    return line;
}

std::string LineSplitter::takeRest()
{
    auto rest = m_text.substr(m_begin);
    m_text.clear();
    m_begin = 0;
    m_searched = 0;
    return rest;
}

} // namespace lightcone::real::support::process
