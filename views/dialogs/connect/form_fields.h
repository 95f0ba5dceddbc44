#pragma once

#include <QCoreApplication>
#include <QFormLayout>
#include <QLineEdit>

namespace lightcone::dialogs::connect {

/// An error in a form's input. The message is empty if the input is valid.
struct InputError
{
    QString message{};
    QLineEdit* field = nullptr; ///< nullptr if the message only asks for missing input
};

/// Adds rows to a form layout that is installed on a widget. `name` becomes the field's object
/// name.
class FormFields
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::dialogs::connect::FormFields)

public:
    /// Creates a form layout without margins that fills the widget.
    static QFormLayout* makeForm(QWidget& widget);

    /// Translates a field title that a system provides, and adds a mnemonic that is not in `taken`
    /// yet.
    static QString mnemonicTitle(const std::string& system, const std::string& title,
                                 QString& taken);

    static QLineEdit* addTextField(QFormLayout&, const QString& title, const QString& hint,
                                   const char* name);

    /// Adds a text field with a button that opens a file dialog.
    static QLineEdit* addFileField(QFormLayout&, const QString& title, const QString& filter,
                                   const char* name);
    static QLineEdit* addPemFileField(QFormLayout&, const QString& title, const char* name);

    /// Returns an error for the first non-empty path that is not a file; otherwise an empty error.
    static InputError missingFileError(std::initializer_list<QLineEdit*> paths);
};

} // namespace lightcone::dialogs::connect
