#include "engine/real/support/hosting/stderr_tail.h"

#include "engine/describe/utf8.h"

#include <algorithm>
#include <array>

namespace lightcone::real::support::hosting {

namespace {

constexpr std::size_t longestLastWord = 200;
constexpr std::size_t maxLastLines = 5;
/// Go prints the location of a panic in the fourth or fifth line.
constexpr std::size_t maxReasonLines = 5;
constexpr Duration reasonLasts = std::chrono::seconds(2);

/// Returns true if the line starts a crash report of Go, Rust, the JVM, .NET or C++.
bool beginsCrash(std::string_view line)
{
    constexpr std::array beginnings{"panic: ", "fatal error: ", "Exception in thread ",
                                    "Unhandled exception", "terminate called "};
    return std::ranges::any_of(beginnings, [&](const char* each) { return line.starts_with(each); })
        || (line.starts_with("thread '") && line.contains(" panicked at "));
}

/// Returns true if the line names an exception, such as "TypeError: …" in JavaScript and Python, or
/// "node.rb:3:in …: … (KeyError)" in Ruby.
bool namesException(std::string_view line)
{
    const auto word = line.substr(0, line.find_first_of(": "));
    return (word.size() < line.size() && (word.ends_with("Error") || word.ends_with("Exception")))
        || line.ends_with("Error)");
}

} // namespace

void StderrTail::add(std::string_view line, Instant now)
{
    if (line.empty()) {
        return;
    }
    auto kept = describe::asUtf8(describe::utf8Prefix(line, longestLastWord));
    kept += line.size() > longestLastWord ? "…" : "";
    const bool certain = beginsCrash(line);
    // One crash can cause further errors, so keep the first crash report as the reason.
    const bool taken = m_certain && now - m_reasonAt <= reasonLasts;
    if (!taken && (certain || namesException(line))) {
        m_reason = {kept};
        m_reasonLineIndex = m_count;
        m_reasonAt = now;
        m_certain = certain;
    } else if (!m_reason.empty() && m_reason.size() < maxReasonLines) {
        m_reason.push_back(kept);
    }
    ++m_count;
    m_last.push_back(std::move(kept));
    if (m_last.size() > maxLastLines) {
        m_last.pop_front();
    }
}

std::vector<std::string> StderrTail::lines(Instant now) const
{
    std::vector<std::string> lines;
    const auto firstOfLast = m_count - m_last.size();
    if (!m_reason.empty() && (m_certain || now - m_reasonAt <= reasonLasts)) {
        for (std::size_t i = 0; i < m_reason.size() && m_reasonLineIndex + i < firstOfLast; ++i) {
            lines.push_back(m_reason[i]);
        }
        if (m_reasonLineIndex + m_reason.size() < firstOfLast) {
            lines.emplace_back("…");
        }
    }
    lines.insert(lines.end(), m_last.begin(), m_last.end());
    return lines;
}

} // namespace lightcone::real::support::hosting
