#include "app/common/passwords.h"

#include "engine/core/ascii.h"

#include <algorithm>

namespace lightcone {

namespace {

constexpr auto notInWord = std::string_view::npos;
constexpr std::string_view passwordMask = "***";
constexpr std::string_view quotingMarks = "\\'\"";

struct PasswordSpan
{
    std::size_t lead;
    std::size_t begin;
    std::size_t end;
};

/// Finds the passwords in USER:PASSWORD@, with or without a scheme, and in SCHEME://PASSWORD@. A
/// password extends to the last @, because users forget to escape an @ in their passwords.
void addUserPasswords(std::string_view word, std::vector<PasswordSpan>& spans)
{
    const auto end = word.rfind('@');
    if (end == notInWord) {
        return;
    }
    if (const auto colon = word.find(':'); colon < std::min(end, word.find("://"))) {
        spans.push_back({word.find_last_of("= \\'\"", colon) + 1, colon + 1, end});
    }
    for (auto at = word.find("://"); at < end; at = word.find("://", at + 1)) {
        const auto colon = word.find(':', at + 3);
        spans.push_back({at, colon < end ? colon + 1 : at + 3, end});
    }
}

/// Finds the passwords in password=VALUE, passwd=VALUE and pwd=VALUE, also in longer keys such as
/// db_password. The value extends to the end of the word.
void addKeyedPasswords(std::string_view word, std::vector<PasswordSpan>& spans)
{
    std::string lower(word);
    std::ranges::transform(lower, lower.begin(), ascii::toLower);
    for (const std::string_view key : {"password", "passwd", "pwd"}) {
        for (auto at = lower.find(key); at != notInWord; at = lower.find(key, at + 1)) {
            const auto sign = word.find_first_not_of(" \t", at + key.size());
            if (sign < word.size() - 1 && word[sign] == '=' && word.substr(sign, 3) != "== ") {
                spans.push_back({at, sign + 1, word.size()});
            }
        }
    }
}

std::vector<PasswordSpan> passwordSpansOf(std::string_view word)
{
    std::vector<PasswordSpan> spans;
    addUserPasswords(word, spans);
    addKeyedPasswords(word, spans);
    return spans;
}

/// Returns how many bytes at the start of `text` match the password or a prefix of the password.
std::size_t lengthOfEcho(std::string_view text, std::string_view password)
{
    const auto isLetter = [](unsigned char c) { return ascii::isAlnum(c) || c >= 0x80; };
    std::size_t at = 0;
    std::size_t afterLetter = 0;
    while (at < text.size() && !password.empty()) {
        if (text[at] == password.front()) {
            afterLetter = isLetter(static_cast<unsigned char>(text[at])) ? at + 1 : afterLetter;
            ++at;
            password.remove_prefix(1);
        } else if (quotingMarks.find(text[at]) != notInWord) {
            ++at;
        } else if (at > 0 && text[at - 1] == '\\' && ascii::isControl(password.front())) {
            at += text[at] == 'u' ? 5U : text[at] == 'x' ? 3U : 1U;
            password.remove_prefix(1);
        } else {
            break;
        }
    }
    const auto end = password.empty() ? at : afterLetter;
    const bool isOtherWord = end < text.size() && ascii::isAlnum(text[end]);
    return isOtherWord ? 0 : end;
}

} // namespace

std::string withoutPassword(std::string_view word)
{
    auto begin = word.size();
    std::size_t end = 0;
    for (const auto& span : passwordSpansOf(word)) {
        begin = std::min(begin, span.begin);
        end = std::max(end, span.end);
    }
    std::string shown(word);
    return begin < end ? shown.replace(begin, end - begin, passwordMask) : shown;
}

std::string redactUnknownArgument(std::string_view word)
{
    const auto shown = withoutPassword(word);
    return shown.starts_with('-') ? shown.substr(0, shown.find('=')) : shown;
}

PasswordRedactor::PasswordRedactor(const std::vector<std::string>& arguments)
{
    for (const auto& word : arguments) {
        for (const auto& span : passwordSpansOf(word)) {
            auto text = word.substr(span.begin, span.end - span.begin);
            // Remove trailing quotes, because they may close a JSON string.
            text.erase(text.find_last_not_of(quotingMarks) + 1);
            m_all.push_back({word.substr(span.lead, span.begin - span.lead), std::move(text)});
        }
    }
}

std::string PasswordRedactor::redact(std::string_view text) const
{
    // One password may contain another, so all are found before any is replaced.
    std::vector<bool> isSecret(text.size());
    for (const auto& [lead, password] : m_all) {
        for (auto at = text.find(lead); at != notInWord; at = text.find(lead, at + 1)) {
            const auto begin = at + lead.size();
            const auto rest = text.substr(begin);
            std::fill_n(isSecret.begin() + static_cast<std::ptrdiff_t>(begin),
                        std::min(lengthOfEcho(rest, password), rest.size()), true);
        }
    }
    std::string shown;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (!isSecret[i]) {
            shown += text[i];
        } else if (!isSecret[i - 1]) {
            shown += passwordMask;
        }
    }
    return shown;
}

} // namespace lightcone
