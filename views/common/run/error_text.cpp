#include "views/common/run/error_text.h"

#include "views/common/run/protocol_translations.h"
#include "views/common/theme/text.h"

namespace lightcone::common::run {

QString errorText(const Error& error, const std::string& protocol)
{
    const auto phrases = ProtocolTranslations::withErrors(protocol);
    if (!phrases) {
        return q(error.text());
    }
    auto translated = error;
    if (const auto message = phrases->find(error.message)) {
        translated.message = *message;
    } else if (!error.file.empty()) {
        // A translation template may include the file name, so the whole error text is translated.
        return ProtocolTranslations::text(protocol, error.text());
    }
    if (!error.file.empty() || (error.line == 0 && error.column == 0)) {
        return q(translated.text());
    }
    auto location = Error{{}, {}, error.line, error.column}.text();
    location.erase(location.rfind(':'));
    return q((*phrases)(location) + "：" + translated.message);
}

QString errorMessage(const Error& error, const std::string& protocol)
{
    return errorText(fail(error.message), protocol);
}

} // namespace lightcone::common::run
