#pragma once

#include <QString>
#include <QTextDocument>

#include <string>

namespace lightcone {

/// Converts the engine's UTF-8 texts.
inline QString q(const std::string& text)
{
    return QString::fromStdString(text);
}

/// A tooltip that shows the text as it is. Qt would take one with tags for HTML.
inline QString plainTooltip(const QString& text)
{
    return Qt::mightBeRichText(text) ? Qt::convertFromPlainText(text, Qt::WhiteSpaceNormal) : text;
}

/// The text of a menu entry or a button. Qt would take an ampersand for a mnemonic.
inline QString escapeMnemonics(QString text)
{
    return text.replace(u'&', QStringLiteral("&&"));
}

} // namespace lightcone
