#pragma once

#include "engine/core/error.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <optional>
#include <string>

class QWidget;

namespace lightcone::common::run {

/// Marks the field as wrong and shows the message directly below it, in a label named "fieldError".
/// An empty message removes both. The field must be in a form layout or a vertical layout.
void setFieldError(QWidget& field, const QString& message);

/// Returns the error in a text that the user has typed, or nullopt if the text is valid.
using TextCheck = std::function<std::optional<Error>(const std::string& text)>;

template <class T>
std::optional<Error> errorOf(const Result<T>& result)
{
    return result ? std::nullopt : std::optional(result.error());
}

/// Asks for one line of text. The dialog stays open and shows the error until `check` accepts the
/// text. Returns the trimmed text, which is empty if the user cancels.
QString askValidText(QWidget* parent, const QString& title, const QString& label,
                     const QString& proposal, const TextCheck& check);

/// Like askValidText(), with a list of proposals. `protocol` adds that protocol's translations.
QString askValidItem(QWidget* parent, const QString& title, const QString& label,
                     const QStringList& proposals, const std::string& protocol,
                     const TextCheck& check);

/// Calls askValidText() for a duration such as 20ms.
QString askDuration(QWidget* parent, const QString& title, const QString& label,
                    const QString& proposal);

} // namespace lightcone::common::run
